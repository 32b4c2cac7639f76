// The page works in <iframe sandbox="allow-scripts">, which has no storage, service worker or Workers.
import assert from 'node:assert/strict';
import {createServer} from 'node:http';
import {after, test} from 'node:test';
import {newContext, start, stop, until} from './page.mjs';

after(stop);

/** Opens `hash` in a sandboxed iframe of another site. Any uncaught error fails the test. */
async function withSandboxedFrame(hash, body) {
  const {server} = await start();
  const html = `<!doctype html><iframe sandbox="allow-scripts" width="1400" height="860" src="${server.address}${hash}"></iframe>`;
  const school = createServer((_, response) => response.writeHead(200, {'content-type': 'text/html'}).end(html));
  await new Promise((resolve) => school.listen(0, '127.0.0.1', resolve));
  const context = await newContext({viewport: {width: 1440, height: 900}});
  try {
    const page = await context.newPage();
    const errors = [];
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(`http://127.0.0.1:${school.address().port}/`);
    await until(() => page.frames()[1]?.evaluate(() => window.paxoscope?.idle()).catch(() => false), 'the app starts');
    await body(page.frames()[1]);
    assert.deepEqual(errors, []);
  } finally {
    await context.close();
    school.close();
  }
}

test('without a link a frame starts with a lesson, and another scenario opens', async () => {
  await withSandboxedFrame('', async (frame) => {
    await frame.getByRole('button', {name: 'Open the lab', exact: true}).waitFor();
    await frame.evaluate(() => { location.hash = '#v1/chained/omnipaxos?at=50'; });
    await until(() => frame.evaluate(() => window.paxoscope.simulation.position()?.event === 50), 'the link opens');
  });
});

test('the search finds a term of the reference', async () => {
  await withSandboxedFrame('#v1/lab/raft', async (frame) => {
    await frame.getByRole('button', {name: 'Search', exact: true}).click();
    await frame.page().keyboard.type('ABD');
    await frame.getByRole('button', {name: /^ABD/}).first().waitFor();
  });
});

test('an exam generates its questions without a Worker', async () => {
  await withSandboxedFrame('#v1/exam-1-7-3', async (frame) => {
    await until(async () => /election/.test(await frame.locator('#mirror').textContent()), 'the first question is shown');
  });
});
