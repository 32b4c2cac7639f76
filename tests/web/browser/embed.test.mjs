// The page in a frame of another site: who may drive it, and what it answers.
import assert from 'node:assert/strict';
import {createServer} from 'node:http';
import {after, before, test} from 'node:test';
import {deflateSync} from 'node:zlib';
import {start, stop, until, withHostPage} from './page.mjs';

let school;  // a site of another origin with an empty page

before(async () => {
  await start();
  school = createServer((_, response) => response.writeHead(200, {'content-type': 'text/html'}).end('<!doctype html><title>School</title>'));
  await new Promise((resolve) => school.listen(0, '127.0.0.1', resolve));
});
after(async () => {
  school.close();
  await stop();
});

/** `body(ask, notices, …)` runs on the school's page with Paxoscope in a frame; `ask(call, …)` gives the reply. */
async function withFrame(named, body) {
  const {server} = await start();
  const origin = `http://127.0.0.1:${school.address().port}`;
  await withHostPage(origin, [1440, 900], async (page) => {
    const query = named ? `?parent=${encodeURIComponent(named === 'school' ? origin : named)}` : '';
    await page.evaluate((source) => {
      window.heard = [];
      window.addEventListener('message', ({data}) => window.heard.push(data));
      const frame = document.createElement('iframe');
      frame.src = source;
      frame.style.cssText = 'width: 1300px; height: 800px';
      document.body.append(frame);
    }, `${server.address}${query}#v1/quorum-loss/omnipaxos?seed=1`);
    await until(() => page.frames()[1]?.evaluate(() => window.paxoscope?.idle()).catch(() => false), 'the app starts in the frame');
    let number = 0;
    const post = (...messages) => page.evaluate((posted) => {
      for (const message of posted) document.querySelector('iframe').contentWindow.postMessage(message, '*');
    }, messages);
    const reply = (id) => until(() => page.evaluate((wanted) => window.heard.find((heard) => heard.id === wanted), id),
      `an answer to ${id}`);
    const ask = async (call, ...given) => {
      const id = ++number;
      await post({paxoscope: 1, id, call, arguments: given});
      return reply(id);
    };
    const notices = () => page.evaluate(() => window.heard.filter(({notice}) => notice));
    await body({ask, notices, post, reply, page, frame: page.frames()[1]});
  });
}

test('the page that a frame\'s address names drives it and hears where it stands', async () => {
  await withFrame('school', async ({ask, notices}) => {
    await until(async () => (await notices()).some(({notice}) => notice === 'ready'), 'ready is told');
    assert.equal((await ask('seek', 100)).result, true);
    assert.equal((await ask('position')).result.event, 100);
    await until(async () => (await notices()).some(({notice, position}) => notice === 'moved' && position.event === 100), 'the move is told');
    assert.equal((await ask('observe')).result.servers.length, 5);
    assert.match((await ask('permalink')).result, /^#v1\/quorum-loss\/omnipaxos\?seed=1&at=100/);
    await ask('open', '#v1/raft-replace-one/raft?seed=2&at=50');
    const {result} = await ask('position');
    assert.deepEqual([result.scenario, result.protocol, result.event], ['raft-replace-one', 'raft', 50]);
  });
});

test('what is asked right after an open is done in the run that it opens', async () => {
  // A scenario of the school's own: unpacking it takes a moment.
  const own = deflateSync('title = "Own"\nprotocols = ["raft"]\nduration = "1s"\n').toString('base64url');
  await withFrame('school', async ({post, reply}) => {
    await post({paxoscope: 1, id: 'open', call: 'open', arguments: [`#v1/~/raft?seed=2&at=50&s=${own}`]},
      {paxoscope: 1, id: 'seek', call: 'seek', arguments: [30]}, {paxoscope: 1, id: 'where', call: 'position'});
    const {result} = await reply('where');
    assert.deepEqual([result.protocol, result.event], ['raft', 30]);
  });
});

test('the frame never takes the keyboard by itself', async () => {
  await withFrame('school', async ({ask, notices, page, frame}) => {
    const focused = () => page.evaluate(() => document.activeElement.tagName);
    await until(async () => (await notices()).length, 'ready is told');
    assert.equal(await focused(), 'BODY');
    // A person was in the frame and left it; then what had the focus there goes away.
    await frame.getByRole('button', {name: 'Server E', exact: true}).focus();
    assert.equal(await focused(), 'IFRAME');
    await page.evaluate(() => {
      document.body.append(document.createElement('input'));
      document.querySelector('input').focus();
    });
    await ask('open', '#v1/lost-accept/omnipaxos?seed=1');
    await until(async () => await frame.getByRole('button', {name: 'Server E', exact: true}).count() === 0, 'three servers are shown');
    assert.equal(await focused(), 'INPUT');
  });
});

test('keys that mean nothing in the frame go to the page around it, and no others', async () => {
  await withFrame('school', async ({notices, page, frame}) => {
    const rest = () => frame.evaluate(async () => {
      while (!window.paxoscope.idle()) await new Promise(requestAnimationFrame);
    });
    const shown = () => frame.evaluate(() => document.getElementById('mirror').outerHTML);
    const handedOn = async () => (await notices()).filter(({notice}) => notice === 'key').map(({key}) => key);
    await frame.locator('#stage').click({position: {x: 5, y: 400}});
    await rest();
    const before = await shown();
    const unused = ['ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Enter', 'Backspace', 'F8', ...'jksJ.,;:/#*!'];
    for (const key of unused) await page.keyboard.press(key);
    await rest();
    assert.deepEqual(await handedOn(), unused);
    assert.equal(await shown(), before);
    const used = ['ArrowRight', 'ArrowLeft', 'Home', 'Space', 'Space', 'q', 'Escape', 'Control+z', ...'abcdefghilmnprtuvwxyz0123456789[]+=-?o'];
    for (const key of used) await page.keyboard.press(key);
    await rest();
    assert.deepEqual(await handedOn(), unused);
  });
});

test('what it does not understand it answers with one sentence', async () => {
  await withFrame('school', async ({ask, post, page}) => {
    assert.match((await ask('delete')).error, /no call named 'delete'/);
    assert.match((await ask('constructor')).error, /no call/);
    assert.match((await ask('perform', 'make coffee')).error, /\w/);
    assert.match((await ask('open', '#v9/x')).error, /newer version of Paxoscope/);
    assert.match((await ask('step', 1, 2, 3)).error, /at most 2 /);
    await post({paxoscope: 2, id: 'later', call: 'position'});
    const reply = await until(() => page.evaluate(() => window.heard.find(({id}) => id === 'later')), 'an answer to another version');
    assert.match(reply.error, /version 1/);
  });
});

for (const [named, who] of [['', 'nobody'], ['https://elsewhere.example', 'another site']]) {
  test(`a page that the address does not name is not heard: it names ${who}`, async () => {
    await withFrame(named, async ({post, page, frame}) => {
      const before = await frame.evaluate(() => window.paxoscope.simulation.position().event);
      await post({paxoscope: 1, id: 1, call: 'seek', arguments: [500]});
      // The frame has handled what was posted to it once it has answered something posted later.
      await frame.evaluate(() => new Promise((resolve) => { const {port1, port2} = new MessageChannel(); port1.onmessage = resolve; port2.postMessage(0); }));
      await frame.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
      assert.equal(await frame.evaluate(() => window.paxoscope.simulation.position().event), before);
      assert.deepEqual(await page.evaluate(() => window.heard), []);
    });
  });
}
