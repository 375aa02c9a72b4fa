// The editor's JSON Schema of an ImageDescription. workers/well-known/image-description.ts does the validation on Apply.
const duration = '([0-9]+(\\.[0-9]+)?(ms|s|m|h))+'
const durationOf = (description) => ({ description, type: 'string', pattern: `^${duration}$` })
const textsOf = (description) => ({ description, type: 'array', items: { type: 'string' } })
const status = { description: 'The HTTP status. Default: 200.', type: 'integer', minimum: 200, maximum: 599 }

const response = {
  type: ['string', 'integer', 'object'],
  additionalProperties: false,
  properties: {
    status,
    body: { description: 'The body. $(NAME) is an environment variable. Default: the host name.', type: 'string' },
    calls: textsOf(
      'URLs that it calls first, such as http://cart/items, tcp://db:5432 or $(CART_URL). If one fails, the status is 502.',
    ),
  },
}

const image = {
  type: 'object',
  required: ['name'],
  additionalProperties: false,
  properties: {
    name: { description: 'The image. Without a tag, this describes all of its tags.', type: 'string' },
    tags: textsOf('The only tags that exist. Pulling another one fails.'),
    ports: {
      description: 'The only TCP ports that it listens on.',
      type: 'array',
      items: { type: 'integer', minimum: 1, maximum: 65_535 },
    },
    responses: {
      description: 'A body, a status or a mapping, by path. Any other path gets the response of "*", or 404.',
      type: 'object',
      additionalProperties: response,
    },
    startDelay: durationOf('The time until it listens and passes its probes, such as 20s.'),
    shutdown: {
      description:
        'What it does on SIGTERM: exit at once (immediate, the default), finish its requests (graceful), serve for a duration such as 5s and then finish them, or ignore it.',
      anyOf: [{ enum: ['immediate', 'graceful', 'ignore'] }, { type: 'string', pattern: `^${duration}$` }],
    },
    logs: textsOf('Lines that it logs when it starts. $(NAME) is an environment variable.'),
    requiredEnv: textsOf('It exits with 1 if one of these environment variables is unset or empty.'),
    memory: { description: 'The memory that it uses, such as 300Mi.', type: ['string', 'number'] },
    cpu: { description: 'The CPU that it uses, such as 250m.', type: ['string', 'number'] },
    requestCpu: durationOf('The CPU time that each request takes, such as 5ms.'),
    leakPerMinute: { description: 'How much its memory grows each minute, such as 20Mi.', type: ['string', 'number'] },
    exitCode: { description: 'It exits with this code.', type: 'integer', minimum: 0, maximum: 255 },
    exitAfter: durationOf('It exits after this time. Default: 2s if exitCode is set.'),
  },
}

export const imageDescriptionSchema = {
  description:
    'Says what images do in Wheelhouse. It is stored in the simulated registry, and a real cluster rejects it.',
  required: ['images'],
  additionalProperties: false,
  properties: {
    apiVersion: { const: 'wheelhouse/v1' },
    kind: { const: 'ImageDescription' },
    metadata: {
      type: 'object',
      properties: { name: { description: 'Shown in the result of Apply.', type: 'string' } },
    },
    images: { description: 'The images, each with its settings.', type: 'array', minItems: 1, items: image },
  },
}
