const express = require('express'), axios = require('axios'), fs = require('fs')
fs.mkdirSync('views', { recursive: true })
fs.writeFileSync('views/page.ejs', '<h1><%= title %></h1>')
fs.writeFileSync('views/style.css', 'h1 {}')
fs.writeFileSync('.env', 'GREETING="a <b>"')
require('dotenv').config()
const log = []
const app = express().set('view engine', 'ejs').set('env', 'production')
app.use(require('cors')(), require('morgan')(':method :url :status', { stream: { write: (line) => log.push(line) } }), require('cookie-parser')())
app.use(express.json(), require('body-parser').urlencoded({ extended: true }), express.static('views', { etag: false }))
app.use('/notes', express.Router().all('/:id', ({ params, query, body, cookies }, response) => response.status(201).cookie('seen', '1').json({ params, query, body, cookies })))
app.get('/page', (_, response) => response.render('page', { title: process.env.GREETING }))
const handlebars = require('express-handlebars')
fs.mkdirSync('views/partials', { recursive: true })
fs.writeFileSync('views/partials/name.handlebars', '{{name}}')
fs.writeFileSync('views/card.handlebars', '{{#if name}}<b>{{> name}}</b>{{/if}}')
app.engine('handlebars', (handlebars.engine ?? handlebars)({ defaultLayout: false }))
app.use(require('helmet')(), require('serve-favicon')('views/style.css'), require('method-override')('_method'))
app.put('/card', (_, response) => response.render('card.handlebars', { name: '<a>' }))
app.get('/koa', new (require('koa'))().use((context) => { context.body = { query: context.query, host: context.hostname } }).callback())
app.get('/away', (_, response) => response.redirect('/page'))
app.get('/fail', () => { throw require('http-errors')(418) })
const server = app.listen(0, '127.0.0.1', async () => {
  const base = `http://127.0.0.1:${server.address().port}`
  const post = (type, body) => ({ method: 'POST', body, headers: { 'content-type': `application/${type}`, cookie: 'a=b' } })
  const requests = [['/notes/1?q=a+b', post('json', '{"배":1}')], ['/notes/2', post('x-www-form-urlencoded', 'a[b]=1')], ['/notes/3', post('json', '{')], ['/notes/4'], ['/away'], ['/card?_method=PUT', { method: 'POST' }], ['/favicon.ico'], ['/koa?a=1'], ['/style.css'], ['/fail'], ['/none'], ['/', { method: 'OPTIONS' }]]
  for (const [path, init] of requests) {
    const response = await fetch(base + path, init)
    console.log(response.status, ...['content-type', 'etag', 'set-cookie', 'access-control-allow-origin'].map((name) => response.headers.get(name)), await response.text())
  }
  console.log((await axios.post(`${base}/notes/5`, { id: require('uuid').v4().length })).data.body, await axios.get(`${base}/none`).catch(({ message }) => message))
  server.close(() => console.log(log.join('')))
  server.closeAllConnections()
})
