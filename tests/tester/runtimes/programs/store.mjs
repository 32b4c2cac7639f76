// The node of store.py, in JavaScript. Its threads are a worker and libuv's pool.
import { randomBytes, randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Worker, isMainThread, parentPort } from 'node:worker_threads';

const store = new Map();
const forwarded = new Map();
let forwardId = 0;
let me = '';

function send(dest, body) {
  console.log(JSON.stringify({ src: me, dest, body }));
}

function apply(body) {
  if (body.type !== 'write' && !store.has(body.key)) return { type: 'error', code: 20 };
  if (body.type === 'read') return { type: 'read_ok', value: store.get(body.key) };
  if (body.type === 'cas' && store.get(body.key) !== body.from) return { type: 'error', code: 22 };
  store.set(body.key, body.type === 'write' ? body.value : body.to);
  return { type: `${body.type}_ok` };
}

async function handle(source, body) {
  const [noise] = await promisify(randomBytes)(1);
  await sleep(1 + (noise % 3));
  if ('in_reply_to' in body) {
    const request = forwarded.get(body.in_reply_to);
    forwarded.delete(body.in_reply_to);
    if (request) send(request.source, { ...body, in_reply_to: request.id });
  } else if (me === 'n0') {
    send(source, { ...apply(body), in_reply_to: body.msg_id });
  } else {
    forwarded.set(++forwardId, { source, id: body.msg_id });
    send('n0', { ...body, msg_id: forwardId });
  }
}

if (isMainThread) {
  for await (const line of createInterface({ input: process.stdin })) {
    const { src, body } = JSON.parse(line);
    if (body.type === 'init') {
      me = body.node_id;
      send(src, { type: 'init_ok', in_reply_to: body.msg_id });
      const ticker = new Worker(new URL(import.meta.url));
      ticker.on('message', (time) => console.error(`tick ${time} ${Math.random()} ${randomUUID()} ${process.pid}`));
    } else {
      handle(src, body);
    }
  }
} else {
  const never = new Int32Array(new SharedArrayBuffer(4));
  while (Atomics.wait(never, 0, 0, 200 + 100 * Math.random()) === 'timed-out') parentPort.postMessage(Date.now());
}
