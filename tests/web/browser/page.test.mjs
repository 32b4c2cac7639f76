// The page in a browser: loading, policy, transport, equality with the native run, errors, accessibility.
import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import {after, test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {deflateSync} from 'node:zlib';
import {serve} from '../../../web/serve.mjs';
import {kRoot, kSite, replay, runCommand} from '../module/native.mjs';
import {effort, kFirstLesson, start, stop, until, withPage} from './page.mjs';
import {passFrames} from './timing.mjs';

after(stop);

test('the headline is there before the WebAssembly, with progress of real bytes', async (t) => {
  const compressing = await serve(kSite);
  t.after(compressing.close);
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  await withPage({
    hash: '', ready: false, elsewhere: compressing.address,
    before: (page) => page.route('**/app.wasm', async (route) => {
      await held;
      await route.continue();
    }),
  }, async (page, {ready}) => {
    assert.ok(await page.getByRole('heading', {name: 'See how consensus algorithms work, one message at a time', level: 1}).isVisible());
    const scenarios = readdirSync(path.join(kRoot, 'scenarios')).filter((name) => name.endsWith('.toml'));
    assert.equal(await page.locator('#scenarios a').count(), scenarios.length);
    assert.ok(await page.locator('#progress').isVisible());
    assert.equal(await page.evaluate(() => Number(document.documentElement.dataset.appBytes)),
      readFileSync(path.join(kSite, 'app.wasm')).length);
    release();
    await ready();
    assert.equal(await page.locator('#intro').isVisible(), false);
    assert.equal(await page.evaluate(() => {
      const bar = document.getElementById('progress');
      return bar.value === bar.max && bar.max > 1000;
    }), true);
  });
});

test('the app is one download, and no later screen waits for more code', async () => {
  const modules = [];
  const before = (page) => page.on('request', (request) => request.url().endsWith('.wasm') && modules.push(path.basename(request.url())));
  await withPage({hash: kFirstLesson, before}, async (page, {press, event}) => {
    await press('Open the lab');
    await page.evaluate(() => { location.hash = '#v1/quorum-loss/omnipaxos?seed=1&at=929'; });
    await until(async () => await event() === 929, 'another protocol runs');
  });
  assert.deepEqual(modules, ['app.wasm']);
});

test('the policy is strict, in the page and in the header', async () => {
  const {server} = await start();
  const response = await fetch(server.address);
  const header = response.headers.get('content-security-policy');
  const inPage = /Content-Security-Policy" content="([^"]*)"/.exec(await response.text())[1];
  assert.equal(inPage, header);
  for (const part of ["default-src 'none'", "script-src 'self' 'wasm-unsafe-eval'", "style-src 'self'",
    "require-trusted-types-for 'script'"]) assert.ok(header.includes(part), part);
  // The listener that the other tests rely on does hear violations.
  await withPage({faults: true}, async (page) => {
    await page.evaluate(() => {
      const image = new Image();
      image.src = 'http://127.0.0.1:9/x.png';
    });
    await until(() => page.evaluate(() => globalThis.violations.length > 0), 'a violation is heard');
  });
});

test('Play plays, Pause pauses, and idle means zero frames', async () => {
  await withPage({}, async (page, {press, position, settled, frames, button}) => {
    await settled();
    assert.equal((await position()).timeUs, 0);
    await button('Play').click();
    await until(async () => (await position()).timeUs > 0, 'time passes');
    await press('Pause');
    const {timeUs} = await position();
    const before = await frames();
    await passFrames(page, 90);
    assert.equal(await frames(), before);
    assert.equal((await position()).timeUs, timeUs);
  });
});

test('steps go forth and back to the same states', async () => {
  await withPage({}, async (page, {press, position}) => {
    const states = [await position()];
    for (let i = 0; i < 3; ++i) {
      await press('Step forward');
      states.push(await position());
      assert.ok(states[i + 1].event > states[i].event);
    }
    for (let i = 2; i >= 0; --i) {
      await press('Step back');
      assert.equal((await position()).stateHash, states[i].stateHash);
    }
    await press('Jump to end');
    const end = await position();
    assert.equal(end.stateHash, runCommand('steady-replication', '--seed', '1').state_hash);
    await press('Jump to start');
    assert.equal((await position()).event, 0);
  });
});

test('a link cut by its name gives the run that the native build gives', async () => {
  const {default: createPaxoscope} = await import(pathToFileURL(path.join(kSite, 'paxoscope.js')).href);
  const {Simulation} = await createPaxoscope();
  await withPage({hash: '#v1/leader-crash/omnipaxos?seed=42&at=150'}, async (page, {press, position, observe, button}) => {
    assert.equal((await position()).event, 150);
    await press('Link A–B');
    const cut = await position();
    assert.equal(cut.journal, '150 cut A-B\n');
    const links = (await observe()).links.filter((link) => !link.up).map((link) => link.from + link.to);
    assert.deepEqual(links, ['AB', 'BA']);
    assert.equal(await button('Link A–B').getAttribute('aria-description'), 'cut');
    await press('Jump to end');
    const {timeUs, stateHash, event} = await position();
    const seen = await observe();

    const native = replay('native', 'leader-crash', '42', cut.journal, timeUs);
    assert.deepEqual({stateHash, event, decided: seen.servers.map((server) => server.decidedIndex)}, native);
    const headless = Simulation.fromBuiltin('leader-crash', {seed: 42, journal: cut.journal});
    headless.seek(event);
    assert.deepEqual(seen, headless.observe());
    headless.delete();
  });
});

test('the address follows the run although the page never rests', () => withPage({hash: '#v1/chained/omnipaxos?seed=9'}, async (page, {settled}) => {
  await settled();
  await page.evaluate(() => {
    window.paxoscope.simulation.seek(40);
    const keepDrawing = () => {
      window.paxoscope.wake();
      if (!location.hash.endsWith('at=40')) requestAnimationFrame(keepDrawing);
    };
    keepDrawing();
  });
  await until(() => page.evaluate(() => location.hash.endsWith('at=40')), 'the address is written');
}));

test('the address follows the run, and opening it brings the run back', async () => {
  let link;
  await withPage({hash: '#v1/chained/omnipaxos?seed=9'}, async (page, {press, position}) => {
    await press('Step forward');
    await press('Step forward');
    const {event} = await position();
    await until(() => page.evaluate((at) => location.hash.endsWith(`at=${at}`), event), 'the address is written');
    link = {hash: await page.evaluate(() => location.hash), stateHash: (await position()).stateHash};
  });
  await withPage({hash: link.hash}, async (page, {position}) => {
    assert.equal((await position()).stateHash, link.stateHash);
    await page.evaluate(() => { location.hash = '#v1/quorum-loss/omnipaxos?seed=3'; });
    await until(async () => (await position()).scenario === 'quorum-loss', 'the new address is followed');
    assert.equal((await position()).seed, '3');
  });
});

test('an address that comes while the page writes its own is followed', async () => {
  await withPage({}, async (page, {press, position}) => {
    await page.evaluate(() => {
      const {simulation} = window.paxoscope;
      simulation.permalink = async () => {
        delete simulation.permalink;
        location.hash = '#v1/quorum-loss/omnipaxos?seed=3';
        return '#v1/steady-replication/omnipaxos?at=1';
      };
    });
    await press('Step forward');
    await until(async () => (await position()).scenario === 'quorum-loss', 'the new address is followed');
  });
});

test('an address that was followed while the page packed its own is not written over', async () => {
  await withPage({}, async (page, {press, position, settled}) => {
    await page.evaluate(() => {
      const {simulation} = window.paxoscope;
      simulation.permalink = () => new Promise((resolve) => {
        delete simulation.permalink;
        window.finishPacking = () => resolve('#v1/steady-replication/omnipaxos?at=1');
      });
    });
    await press('Step forward');
    await until(() => page.evaluate(() => Boolean(window.finishPacking)), 'the page packs its address');
    await page.evaluate(() => { location.hash = '#v1/quorum-loss/omnipaxos?seed=3'; });
    await until(async () => (await position()).scenario === 'quorum-loss', 'the new address is followed');
    await settled();
    const hash = await page.evaluate(async () => {
      window.finishPacking();
      await new Promise((resolve) => setTimeout(resolve));
      return location.hash;
    });
    assert.match(hash, /quorum-loss/);
  });
});

for (const outcome of ['resolve', 'reject']) test(`an address that is slow to unpack does not replace a later one (${outcome})`, async () => {
  await withPage({}, async (page, {position, settled}) => {
    await page.evaluate((packed) => {
      const {arrayBuffer} = Blob.prototype;
      Blob.prototype.arrayBuffer = async function() {
        Blob.prototype.arrayBuffer = arrayBuffer;
        const bytes = await this.arrayBuffer();
        return new Promise((resolve, reject) => { window.unpacking = {resolve: () => resolve(bytes), reject}; });
      };
      location.hash = `#v1/~/omnipaxos?s=${packed}`;
    }, deflateSync('title = "Slow"\nduration = "1s"\n[cluster]\nservers = 3\n').toString('base64url'));
    await until(() => page.evaluate(() => Boolean(window.unpacking)), 'the page unpacks the link');
    await page.evaluate(() => { location.hash = '#v1/quorum-loss/omnipaxos'; });
    await until(async () => (await position()).scenario === 'quorum-loss', 'the later address is followed');
    await page.evaluate((name) => window.unpacking[name](), outcome);
    await settled();
    assert.doesNotMatch(await page.locator('body').textContent(), /damaged/);
    assert.equal((await position()).scenario, 'quorum-loss');
  });
});

test('a link to a moment of a lesson shows the run of the lesson, not its opening scene', async () => {
  const hashes = new Set();
  // A link without an edition was made before the lesson was revised.
  for (const [mark, edition] of [['', 1], ['&e=2', 2]]) {
    await withPage({hash: `#v1/raft-one-entry/raft?at=30${mark}`}, async (page, {position}) => {
      const wanted = await page.evaluate((number) => {
        const run = window.paxoscope.Simulation.fromBuiltin('raft-one-entry', {edition: number});
        run.seek(30);
        return run.stateHash();
      }, edition);
      assert.equal((await position()).stateHash, wanted);
      hashes.add(wanted);
    });
  }
  assert.equal(hashes.size, 2);
});

test('a lesson leads on by Space and to the lab by one button', async () => {
  await withPage({hash: kFirstLesson}, async (page, {press, position, settled, button}) => {
    assert.equal((await position()).scenario, 'raft-one-entry');
    const words = () => page.locator('#mirror').textContent();
    const first = await words();
    await page.keyboard.press('Space');
    await settled();
    assert.notEqual(await words(), first);
    await press('Open the lab');
    assert.equal(await button('Step forward').count(), 1);
    await press('Back to the lesson');
    assert.equal(await button('Step forward').count(), 0);
  });
});

test('a scenario is chosen from the list', async () => {
  await withPage({}, async (page, {press, search, position}) => {
    await press('Scenario');
    await press('Lessons and experiments…');
    await search('quorum loss in omnipaxos');
    await page.locator('#mirror').getByRole('button', {name: /Quorum loss in OmniPaxos/}).first().click();
    await until(async () => (await position()).scenario === 'quorum-loss', 'the scenario changes');
  });
});

test('once somebody uses the page, a scenario can be chosen without a network', async () => {
  await withPage({hash: kFirstLesson, faults: true}, async (page, {press, search, position, settled}) => {
    const text = (id) => page.evaluate((name) => window.paxoscope.Simulation.builtin()
      .find((scenario) => scenario.id === name).toml, id);
    assert.equal(await text('quorum-loss'), '');
    await press('Lesson');
    assert.match(await text('quorum-loss'), /title/);
    await page.context().setOffline(true);
    await search('quorum loss in omnipaxos');
    await page.locator('#mirror').getByRole('button', {name: /Quorum loss in OmniPaxos/}).first().click();
    await until(async () => (await position()).scenario === 'quorum-loss', 'the scenario changes');
    await settled();
    await page.context().setOffline(false);
    assert.match((await page.evaluate(() => window.paxoscope.simulation.permalink())), /^#v1\/quorum-loss\/omnipaxos/);
  });
});

test('scenarios that do not arrive give an error card, and the first one goes on; the next choice tries again', async () => {
  let refused = 0;
  const before = (page) => page.route('**/scenarios.json', (route) =>
    ++refused === 1 ? route.fulfill({status: 503}) : route.continue());
  await withPage({hash: '#v1/chained/omnipaxos', faults: true, before}, async (page, {press, search, position, settled}) => {
    await settled();
    assert.match(await page.locator('#mirror > p', {hasText: /^Error: /}).textContent(), /could not be loaded: 503/);
    assert.equal((await position()).scenario, 'what-is-consensus');
    await press('Dismiss the error');
    await press('Lesson');
    await search('quorum loss in omnipaxos');
    await page.locator('#mirror').getByRole('button', {name: /Quorum loss in OmniPaxos/}).first().click();
    await until(async () => (await position()).scenario === 'quorum-loss', 'the scenario changes');
  });
});

const base64url = (data) => Buffer.from(data).toString('base64url');
/** A link with an own scenario. */
const pack = (text) => `#v1/~/omnipaxos?s=${base64url(deflateSync(text))}`;
const noise = (bytes) => base64url(Uint8Array.from({length: bytes}, (_, i) => (i * i * 31 + i * 7 + (i >> 3) * 13) % 251));
const kOwnScenario = 'title = "Own"\nduration = "2s"\nprotocols = ["omnipaxos"]\n[cluster]\nservers = 3\n';

for (const [name, hash, expected] of [
  ['an unknown scenario', '#v1/nonsense/omnipaxos', /nonsense/],
  ['an unknown protocol', '#v1/chained/nonsense', /nonsense/],
  ['a damaged link', '#v1/chained/omnipaxos?at=-3', /damaged/],
  ['a bad own scenario', pack('title = 5\n'), /scenario:1:\d+/],
  ['a strange hash', '#hello', /not valid/],
  ['a link of a newer version', '#v9999/chained/omnipaxos?seed=1', /newer version of Paxoscope/],
  ['a truncated link', pack(kOwnScenario).slice(0, -20), /cannot be unpacked/],
  ['8 KiB of noise', `#v1/~/omnipaxos?s=${noise(6144)}`, /cannot be unpacked/],
  ['8 KiB of noise as actions', `#v1/chained/omnipaxos?d=${noise(6144)}`, /Journal line 1/],
  ['a bomb', pack(' '.repeat(50_000_000)), /longer than 262144 bytes/],
  ['a journal that is impossible', `#v1/chained/omnipaxos?at=9&d=${base64url('5 deliver 999999\n')}`, /does not match/],
  ['a journal beyond the end', `#v1/chained/omnipaxos?at=9&d=${base64url('499999 crash A\n')}`, /the run ends before/],
].filter((_, i) => i % effort(1, 3) === 0)) {
  test(`${name} gives an error card, and the page goes on`, async () => {
    await withPage({hash}, async (page, {settled, press, position}) => {
      await settled();
      const card = page.locator('#mirror > p', {hasText: /^Error: /});
      assert.match(await card.textContent(), expected);
      assert.match(await page.locator('#live').textContent(), expected);
      await press('Dismiss the error');
      assert.equal(await card.count(), 0);
      await press('Open the lab');  // the first lesson is there
      await press('Step forward');
      assert.ok((await position()).event > 0);
    });
  });
}

test('an older link opens as far as its actions apply and says that the run may differ; that of a lesson just opens it', async () => {
  await withPage({hash: '#v0/raft-one-entry/raft'}, async (page, {settled, button, position}) => {
    await settled();
    assert.equal(await button('Open the lab').count(), 1);
    assert.equal(await page.locator('#note').isVisible(), false);
    await page.evaluate((hash) => { location.hash = hash; }, `#v0/chained/omnipaxos?at=50&d=${base64url('5 crash A\n9 deliver 999999\n')}`);
    await page.getByRole('status').getByText(/older version of Paxoscope. The run may differ/).waitFor();
    await until(async () => (await position()).event === 50, 'the moment is shown');
    assert.match((await position()).journal, /^5\S* crash A\n$/);
  });
});

test('a scenario at its bounds with a moment beyond any run opens, and the page goes on', async () => {
  const clients = '[[client]]\nserver = "A"\nthink = "1ms"\n'.repeat(32);
  const steps = Array.from({length: 200}, (_, i) => `[[step]]\nat = "${i}ms"\nsay = "step ${i}"\ndo = "cut B-C"\n`).join('');
  const text = `title = "Bounds"\nduration = "600s"\n[cluster]\nservers = 16\n${clients}${steps}`;
  const hash = `${pack(text + '#'.repeat(256 * 1024 - text.length))}&at=999999999999999`;
  await withPage({hash}, async (page, {settled, press, event}) => {
    await settled();
    assert.equal(await page.locator('#mirror > p', {hasText: /^Error: /}).count(), 0);
    assert.equal(await event(), 500_000);
    await press('Step back');
    assert.ok(await event() < 500_000);
  });
});

test('a message where the download fails', async () => {
  await withPage({
    ready: false, faults: true, before: (page) => page.route('**/app.wasm', (route) => route.fulfill({status: 404})),
  }, async (page) => {
    await page.getByRole('alert').waitFor();
    assert.match(await page.getByRole('alert').textContent(), /could not be loaded.*404/s);
  });
});

for (const [name, harm] of [
  ['is damaged', (bytes) => bytes.fill(0xff, bytes.length >> 1, (bytes.length >> 1) + 100)],
  ['ends too early', (bytes) => bytes.subarray(0, bytes.length >> 1)],
]) {
  test(`a message where the download ${name}`, async () => {
    const body = harm(readFileSync(path.join(kSite, 'app.wasm')));
    await withPage({
      ready: false, faults: true, before: (page) => page.route('**/app.wasm', (route) => route.fulfill({body})),
    }, async (page) => {
      await page.getByRole('alert').waitFor();
      assert.match(await page.getByRole('alert').textContent(), /damaged or incomplete. Reload the page to try again/);
    });
  });
}

test('a lost GL context comes back with the same picture', async () => {
  await withPage({pixels: true, size: [1000, 600]}, async (page, {press, settled}) => {
    await press('Step forward');
    await page.mouse.move(500, 590);
    await settled();
    const before = await page.screenshot();
    await page.evaluate(async () => {
      const canvas = document.getElementById('stage');
      const extension = canvas.getContext('webgl2').getExtension('WEBGL_lose_context');
      for (const [change, event] of [['loseContext', 'webglcontextlost'], ['restoreContext', 'webglcontextrestored']]) {
        await new Promise((resolve) => {
          canvas.addEventListener(event, () => setTimeout(resolve), {once: true});
          extension[change]();
        });
      }
    });
    await settled();
    assert.ok(before.equals(await page.screenshot()));
  });
});

test('an error of the page after a frame is seen in the console, and the frames go on', async () => {
  await withPage({faults: true}, async (page, {event, press, settled}) => {
    const errors = [];
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await settled();
    await page.evaluate(() => {
      const {insertBefore} = Node.prototype;
      Node.prototype.insertBefore = function() {
        Node.prototype.insertBefore = insertBefore;
        throw new Error('a mistake in the mirror');
      };
    });
    await press('Share');
    await until(() => errors.length, 'the error is in the console');
    assert.match(errors.join('\n'), /a mistake in the mirror/);
    await page.keyboard.press('Escape');
    const before = await event();
    await press('Step forward');
    assert.ok(await event() > before);
    assert.equal(await page.locator('#error').isVisible(), false);
  });
});

test('a hidden page draws nothing and resumes', async () => {
  await withPage({}, async (page, {button, frames, position}) => {
    await button('Play').click();
    await until(async () => (await position()).timeUs > 0, 'time passes');
    const hide = (hidden) => page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', {value, configurable: true});
      document.dispatchEvent(new Event('visibilitychange'));
    }, hidden);
    await hide(true);
    const before = await frames();
    await passFrames(page, 30);
    assert.equal(await frames(), before);
    await hide(false);
    await until(async () => (await frames()) > before + 2, 'frames resume');
  });
});

test('the system\'s colours are followed until somebody chooses a theme', async () => {
  const other = {dark: 'light', light: 'dark'};
  const next = {dark: 'light', light: 'projector'};
  for (const colorScheme of ['dark', 'light']) {
    await withPage({colorScheme}, async (page, {settled, press}) => {
      const shown = () => page.evaluate(() => document.documentElement.dataset.theme);
      const ground = () => page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue('--ground'));
      const system = async (wish) => {
        await page.emulateMedia({colorScheme: wish});
        await page.evaluate(() => new Promise(requestAnimationFrame));  // the page hears of it before its next frame
        await settled();
      };
      await settled();
      assert.equal(await shown(), colorScheme);
      await system(other[colorScheme]);
      assert.equal(await shown(), other[colorScheme]);
      await system(colorScheme);
      assert.equal(await shown(), colorScheme);
      const chosen = next[colorScheme];
      await press('Menu');
      await press({light: 'Light theme', projector: 'Projector theme'}[chosen]);
      for (const wish of [other[colorScheme], colorScheme]) {
        await system(wish);
        assert.equal(await shown(), chosen);
        assert.equal(await ground(), {light: '#f7f7f4', projector: '#ffffff'}[chosen]);
      }
    });
  }
});

test('the time on the screen is the run\'s', async () => {
  await withPage({hash: '#v1/quorum-loss/omnipaxos?seed=1&at=900'}, async (page, {press, settled, position}) => {
    await settled();
    const {timeUs} = await position();
    assert.ok(timeUs > 1_000_000);
    const words = `${Math.floor(timeUs / 1_000_000)}.${String(Math.floor(timeUs / 1000) % 1000).padStart(3, '0')} s`;
    const playhead = () => page.getByRole('slider', {name: 'Timeline'}).getAttribute('aria-valuetext');
    assert.equal(await playhead(), 'Event 900');
    await press('Simulated time');
    assert.equal(await playhead(), words);
    assert.ok(await page.locator('#mirror > p', {hasText: `Time: ${words}`}).count());
  });
});

test('the live region speaks per event', async () => {
  await withPage({}, async (page, {press, observe}) => {
    await press('Step forward');
    const said = await page.locator('#live').textContent();
    const {title} = (await observe()).event;
    assert.ok(title && (said === title || said.startsWith(`${title} Step `)), said);
  });
});

test('axe finds nothing, before and after a few steps', async () => {
  const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
  // axe itself is injected, which the page's policy rightly refuses.
  await withPage({bypassCSP: true}, async (page, {press, settled}) => {
    await settled();
    await page.addScriptTag({content: axe});
    for (let round = 0; round < 2; ++round) {
      const {violations} = await page.evaluate(() => globalThis.axe.run());
      assert.deepEqual(violations.map((found) => `${found.id}: ${found.nodes.slice(0, 3).map((n) => n.html)}`), []);
      await press('Step forward');
      await press('Step forward');
    }
  });
});

test('the headless module runs in a Worker', async () => {
  await withPage({bypassCSP: true}, async (page, {address}) => {
    const hash = await page.evaluate((base) => new Promise((resolve, reject) => {
      const code = `import create from '${base}paxoscope.js';
        const {Simulation} = await create();
        const run = Simulation.fromBuiltin('chained', {seed: 5});
        run.runToEnd();
        postMessage(run.stateHash());`;
      const worker = new Worker(URL.createObjectURL(new Blob([code], {type: 'text/javascript'})), {type: 'module'});
      worker.onmessage = (event) => resolve(event.data);
      worker.onerror = (event) => reject(new Error(event.message));
    }), address);
    assert.equal(hash, runCommand('chained', '--seed', '5').state_hash);
  });
});

for (const size of [[1440, 900], [390, 844]]) {
  test(`futures, history and stores are found by role and name at ${size.join('×')}`, async () => {
    await withPage({hash: '#v1/leader-crash/omnipaxos?seed=1&at=400', size}, async (page, {observe, event, settled, button, press, openTool}) => {
      const {futures, operations, stores} = await observe();
      if (size[0] < 768) await press('Tools');
      await openTool('Futures');
      await press('All futures');
      const future = futures.at(-1);
      assert.ok(await button(`Future ${future.id} ${future.command}`).isVisible());
      await openTool('Key-value');
      assert.match(await button(`State machine of server ${stores[0].server}`).getAttribute('aria-description'),
        new RegExp(`^applied ${stores[0].applied}\\b`));
      await openTool('History');
      const operation = operations.filter((one) => one.end === 'ok').at(-1);
      const name = operation.result ? `${operation.command} → ${operation.result}` : operation.command;
      await button(`${operation.id} ${name}`).click();
      await settled();
      assert.equal(await event(), operation.returnedEvent);
    });
  });
}
