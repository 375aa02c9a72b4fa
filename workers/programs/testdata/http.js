const http = require('http')
const server = http.createServer(async (request, response) => {
  if (request.url === '/drop') return request.socket.destroy()
  if (request.url === '/slow') return
  if (request.url === '/old') return response.writeHead(302, { Location: '/new' }).end()
  let body = ''
  for await (const chunk of request) body += chunk
  response.setHeader('Set-Cookie', ['a=1', 'b=2'])
  response.write(`${request.method} ${request.url} `)
  try { response.setHeader('late', '1') } catch ({ code }) { response.end(`${body} ${code} ${request.socket.remoteAddress}`) }
})
server.listen(0, '127.0.0.1', async () => {
  const { port } = server.address()
  const base = `http://127.0.0.1:${port}`
  const moved = await fetch(`${base}/old`)
  console.log(moved.status, moved.redirected, moved.headers.get('none'), await moved.text())
  console.log(await (await fetch(base, { method: 'PUT', body: '배' })).text())
  await fetch(`${base}/slow`, { signal: AbortSignal.timeout(100) }).catch(({ name }) => console.log(name))
  await new Promise((done) => http.get(`${base}/a?b`, (response) => {
    console.log(response.statusMessage, response.headers['set-cookie'], response.headers['transfer-encoding'])
    response.resume().on('end', done)
  }))
  console.log((await new Promise((done) => http.get({ host: '127.0.0.1', port, path: '/drop' }).on('error', done))).message)
  console.log((await new Promise((done) => http.createServer().listen(port, '127.0.0.1').on('error', done))).code)
  console.log(await require('dns').promises.lookup('127.0.0.1'))
  server.close(() => http.get(base, { agent: false }).on('error', ({ code, syscall }) => console.log(code, syscall)))
  server.closeAllConnections()
})
