// Drives an agent through the npm package node-serf, and prints the results as one JSON object:
// the report that ThirdPartyClientIT expects of a client in any language.
'use strict'

const { once } = require('events')
const { promisify } = require('util')
const serf = require('node-serf')

const DEADLINE_MILLIS = 60_000

function connect(address) {
  const [host, port] = address.split(':')
  return new Promise((resolve, reject) => {
    const client = serf.connect({ host, port: Number(port) }, (error) => (error ? reject(error) : resolve(client)))
  })
}

// Every command as a function that waits for its answer.
async function connected(address, token) {
  const client = await connect(address)
  const call = (command, body) => promisify(client[command]).call(client, body)
  await call('auth', { AuthKey: token })
  return { client, call }
}

async function refusal(address) {
  const client = await connect(address)
  const error = await promisify(client.auth).call(client, { AuthKey: 'wrong' }).then(String, (e) => e.message)
  client.end()
  return error
}

async function members({ client, call }) {
  await until('gone has failed', async () => (await names(call, { Status: 'failed', Name: 'gone' })).length === 1)
  const { Members } = await promisify(client.send).call(client, 'members', true)
  return Object.fromEntries(
    Members.map((m) => [
      m.Name,
      {
        address: `${[...m.Addr].slice(-4).join('.')}:${m.Port}`,
        status: m.Status,
        tags: m.Tags,
        protocol: [m.ProtocolMin, m.ProtocolCur, m.ProtocolMax],
        delegate: [m.DelegateMin, m.DelegateCur, m.DelegateMax],
      },
    ]),
  )
}

async function names(call, filter) {
  return (await call('membersFiltered', filter)).Members.map((m) => m.Name).sort()
}

async function filtered({ call }) {
  return {
    status: await names(call, { Status: 'failed' }),
    name: await names(call, { Name: 'web[2-9]' }),
    tag: await names(call, { Tags: { role: '.*web1' } }),
    both: await names(call, { Tags: { role: '.*' }, Status: 'alive', Name: 'web.*' }),
    none: await names(call, { Name: 'web' }),
  }
}

async function listening(client, command, body) {
  const stream = client[command](body)
  const [error] = await once(stream, 'listen')
  if (error) throw error
  return stream
}

async function event({ client, call }) {
  const stream = await listening(client, 'stream', { Type: 'user:deploy' })
  const record = once(stream, 'data')
  await call('event', { Name: 'deploy', Payload: Buffer.from('v2'), Coalesce: true })
  const [{ Event, Name, Payload, Coalesce }] = await record
  await promisify(stream.stop).call(stream)
  return { Event, Name, Payload: String(Payload), Coalesce }
}

// Asks again, with twice the time, while an answer is missing: a busy machine may take longer.
async function query(agent) {
  for (let seconds = 2; ; seconds *= 2) {
    const result = await ask(agent, seconds)
    const complete = result.responses.web1 && ['web1', 'web2'].every((name) => result.acks.includes(name))
    if (complete || seconds * 1000 > DEADLINE_MILLIS) return result
  }
}

// Asks all members; this client answers for its agent, and HashiCorp's agents acknowledge.
async function ask({ client, call }, seconds) {
  const stream = await listening(client, 'stream', { Type: 'query:ask-client' })
  const asked = once(stream, 'data')
  const query = client.query({
    Name: 'ask-client', Payload: Buffer.from('how are you?'), RequestAck: true, Timeout: seconds * 1e9, FilterNodes: [], FilterTags: {},
  })
  const acks = []
  const responses = {}
  query.on('data', ({ Type, From, Payload }) => {
    if (Type === 'ack') acks.push(From)
    if (Type === 'response') responses[From] = String(Payload)
  })
  const done = once(query, 'stop')
  const [{ ID, Payload }] = await asked
  await call('respond', { ID, Payload: Buffer.from('fine') }).catch((late) => console.error(late.message))
  await done
  await promisify(stream.stop).call(stream)
  return { asked: String(Payload), acks: acks.sort(), responses }
}

async function monitor({ client }) {
  const stream = client.monitor({ LogLevel: 'DEBUG' })
  await new Promise((resolve) => {
    stream.on('data', ({ Log }) => Log.includes('EventMemberJoin') && resolve())
  })
  await promisify(stream.stop).call(stream)
  return true
}

async function tags({ call }) {
  await call('tags', { Tags: { zone: 'a' }, DeleteTags: ['role'] })
  return (await call('membersFiltered', { Name: 'web1' })).Members[0].Tags
}

// Gives its commands again if a busy member answers too late: they then change nothing more.
async function keys({ client, call }, oldKey, newKey) {
  let report
  const answered = async () => {
    const complaints = {
      ...(await call('installKey', { Key: newKey })).Messages,
      ...(await call('useKey', { Key: newKey })).Messages,
      ...(await call('removeKey', { Key: oldKey })).Messages,
    }
    const { Keys, NumNodes } = await promisify(client.send).call(client, 'list-keys', true)
    const unknown = await call('useKey', { Key: oldKey }).then(String, (e) => e.message)
    report = { holders: Keys, nodes: NumNodes, complaints, unknown }
    return unknown.startsWith('2/')
  }
  const late = (error) => console.error(error.message)
  await until('both members have answered each command for keys', () => answered().catch(late))
  return report
}

async function stats({ client }) {
  const all = await promisify(client.send).call(client, 'stats', true)
  return { sections: Object.keys(all).sort(), name: all.agent.name, members: all.serf.members }
}

async function coordinate({ call }) {
  let found
  await until('a coordinate', async () => (found = await call('getCoordinate', { Node: 'web2' })).Ok)
  return { dimensions: found.Coord.Vec.length, 'of an unknown member': (await call('getCoordinate', { Node: 'stranger' })).Ok }
}

async function forcedOut({ call }) {
  await call('forceLeave', { Node: 'gone' })
  await until('gone has left', async () => (await names(call, { Status: 'left', Name: 'gone' })).length === 1)
  await call('forceLeave', { Node: 'gone', Prune: true })
  await until('gone is forgotten', async () => (await names(call, { Name: 'gone' })).length === 0)
  return ['left', 'forgotten']
}

async function until(what, holds) {
  const end = Date.now() + DEADLINE_MILLIS
  while (!(await holds())) {
    if (Date.now() > end) throw new Error(`not so within ${DEADLINE_MILLIS} ms: ${what}`)
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
}

async function main(address, token, other, oldKey, newKey) {
  const report = { 'wrong token': await refusal(address) }
  const agent = await connected(address, token)
  report.joined = (await agent.call('join', { Existing: [other], Replay: false })).Num
  report.members = await members(agent)
  report.filtered = await filtered(agent)
  report.event = await event(agent)
  report.query = await query(agent)
  report.monitor = await monitor(agent)
  report.tags = await tags(agent)
  report.keys = await keys(agent, oldKey, newKey)
  report.stats = await stats(agent)
  report.coordinate = await coordinate(agent)
  report['forced out'] = await forcedOut(agent)
  agent.client.leave()
  await once(agent.client, 'close')
  report.left = true
  console.log(JSON.stringify(report))
}

// If a step never ends, Node has no work left and exits silently: this timer reports it instead.
const watch = setTimeout(() => {
  console.error('the agent gave no answer for four minutes')
  process.exit(1)
}, 240_000)
main(...process.argv.slice(2)).finally(() => clearTimeout(watch))
