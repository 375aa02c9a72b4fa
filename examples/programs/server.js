const http = require('node:http')
const os = require('node:os')
const { createClient } = require('redis')

const redis = createClient({ url: 'redis://redis:6379' })
redis.on('error', (error) => console.error(error.message))
redis.connect().catch(console.error)

async function countVisit(path) {
  return redis.incr(path)
}

const server = http.createServer(async (request, response) => {
  const visits = await countVisit(request.url)
  response.setHeader('Content-Type', 'text/html')
  response.setHeader('Visits', visits)
  response.end(`<h1>Visit ${visits}</h1> on ${os.hostname()}\n`)
})

server.listen(8080)
