console.log(require('pug').render('doctype html\nbody\n  h1(class=kind) Hello #{name}\n  each item in [1, 2]\n    if item > 1\n      p= item', { name: '<you>', kind: 'big' }))
