const fs = require('node:fs')
const https = require('node:https')
const { json } = require('node:stream/consumers')

function hasVersion(image) {
  const tag = image.split('/').at(-1).split(':')[1]
  return tag !== undefined && tag !== 'latest'
}

function review({ uid, object: { spec } }) {
  const containers = [...spec.containers, ...(spec.initContainers ?? [])]
  const bad = containers.find(({ image }) => !hasVersion(image))
  if (!bad) return { uid, allowed: true }
  const message = `the image ${bad.image} needs a version`
  return { uid, allowed: false, status: { code: 403, message } }
}

const key = fs.readFileSync('/tls/tls.key')
const cert = fs.readFileSync('/tls/tls.crt')
const server = https.createServer({ key, cert }, async (request, response) => {
  try {
    const body = await json(request)
    const { apiVersion, kind } = body
    response.setHeader('Content-Type', 'application/json')
    response.end(JSON.stringify({ apiVersion, kind, response: review(body.request) }))
  } catch (error) {
    console.error(error)
    response.writeHead(400).end()
  }
})

server.listen(8443)
