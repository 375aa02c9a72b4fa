// Press Deploy, then Open in Browser.
// Change the page, and deploy again.
const os = require('node:os')
const express = require('express')

const app = express()
app.use(express.urlencoded())

// Each pod counts for itself.
const votes = { cats: 0, dogs: 0 }

app.get('/', (_request, response) => {
  response.send(`
    <body style="font-family: sans-serif">
    <h1>Cats or dogs?</h1>
    <form method="post" action="/vote">
      <button name="pet" value="cats">
        Cats: ${votes.cats}
      </button>
      <button name="pet" value="dogs">
        Dogs: ${votes.dogs}
      </button>
    </form>
    <p>Served by ${os.hostname()}</p>`)
})

app.post('/vote', (request, response) => {
  const { pet } = request.body
  console.log('A vote for', pet)
  votes[pet] += 1
  response.redirect('/')
})

app.listen(8080, () => {
  console.log('Listening on port 8080')
})
