// My work in the browser's storage: it outlasts a killed browser, two tabs, a full disk and a damaged file.
import assert from 'node:assert/strict';
import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {after, test} from 'node:test';
import {launchWithProfile, pageTools, start, stop, until, withPage} from './page.mjs';

after(stop);

const kLab = '#v1/lab/omnipaxos';
const kMarkup = '<img src=x onerror=alert(1)>';

const read = (page) => page.locator('#mirror').textContent();
const listed = (page) => page.evaluate(() => [...document.querySelectorAll('#mirror > button')]
  .map(({ariaLabel}) => /^More for (.*)/.exec(ariaLabel)?.[1]).filter(Boolean).sort());
const go = async (page, tools, hash) => {
  await page.evaluate((next) => new Promise((resolve) => {
    addEventListener('hashchange', resolve, {once: true});
    location.hash = next;
  }), hash);
  await tools.settled();
};

async function openTab(context, address, hash) {
  const page = await context.newPage();
  await page.goto(address + hash);
  const tools = pageTools(page, address);
  await tools.ready();
  return [page, tools];
}

async function importFile(page, tools, text) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), tools.press('Import')]);
  await chooser.setFiles({name: 'my-work.paxoscope', mimeType: 'text/plain', buffer: Buffer.from(text)});
}

async function downloaded(page, tools, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), tools.press(button)]);
  assert.equal(download.suggestedFilename(), 'my-work.paxoscope');
  return readFileSync(await download.path(), 'utf8');
}

test('three experiments and a lesson are whole after the browser has been killed', async () => {
  const {server: {address}} = await start();
  const profile = mkdtempSync(path.join(tmpdir(), 'paxoscope-profile-'));
  let browser = await launchWithProfile(profile);
  try {
    const made = {};
    let [page, tools] = await openTab(browser.context, address, '');
    for (const [protocol, link] of [['omnipaxos', 'A–B'], ['raft', 'A–C'], ['vr', 'B–C']]) {
      await go(page, tools, `#v1/lab/${protocol}?at=30`);
      await tools.pressAll(`Link ${link}`, 'Step forward', 'Step forward');
      made[`Cut ${link}`] = (await tools.position()).stateHash;
    }
    await tools.pressAll('Scenario', 'Name this experiment…');
    await page.keyboard.type(kMarkup);
    await page.keyboard.press('Enter');
    made[kMarkup] = made['Cut B–C'];
    delete made['Cut B–C'];
    await tools.settled();
    await tools.pressAll('Scenario', 'My work…', 'New', 'Lesson', 'Start writing', 'Add a step');
    await page.keyboard.type('The first leader');
    await tools.settled();
    await browser.kill();

    browser = await launchWithProfile(profile);
    [page, tools] = await openTab(browser.context, address, '#work');
    await until(async () => (await listed(page)).length > 0, 'the items are listed');
    assert.deepEqual(await listed(page), [...Object.keys(made), 'My lesson'].sort());
    assert.equal(await page.locator('#screen img').count(), 0);
    for (const [name, stateHash] of Object.entries(made)) {
      await tools.press(`Open ${name}`);
      assert.equal((await tools.position()).stateHash, stateHash, name);
      await tools.pressAll('Scenario', 'My work…');
    }
    await tools.press('Open My lesson');
    assert.match(await read(page), /The first leader/);
    await until(() => page.evaluate(() => location.hash.startsWith('#v1/~/')), 'the address has the lesson');
  } finally {
    await browser.kill();
    rmSync(profile, {recursive: true, force: true, maxRetries: 10});
  }
});

test('two tabs that change one experiment both keep their versions, and a reload makes no copy', async () => {
  await withPage({hash: kLab}, async (first, tools) => {
    await tools.press('Link A–B');
    const [second, other] = await openTab(first.context(), tools.address, '#work');
    await until(async () => (await listed(second)).length === 1, 'the second tab lists the experiment');
    await other.press('Open Cut A–B');
    await other.press('Link A–C');
    await first.bringToFront();
    await first.reload();
    await tools.ready();
    await tools.press('Link B–C');
    await first.reload();
    await tools.ready();
    await tools.press('Link D–E');
    await second.bringToFront();
    await other.pressAll('Scenario', 'My work…');
    await until(async () => (await listed(second)).includes('Cut A–B, cut B–C, cut D–E'), 'the second tab hears of the last change');
    assert.deepEqual(await listed(second), ['Cut A–B, cut A–C', 'Cut A–B, cut B–C, cut D–E']);
  });
});

test('a run that only equals a saved item does not take it over, even after a reload', async () => {
  await withPage({hash: kLab}, async (page, tools) => {
    await tools.pressAll('Link A–B', 'Scenario', 'New empty lab', 'Link A–B');
    await page.reload();
    await tools.ready();
    await tools.pressAll('Link A–C', 'Scenario', 'My work…');
    assert.deepEqual(await listed(page), ['Cut A–B', 'Cut A–B, cut A–C']);
  });
});

const kFailures = {
  async full(page) {
    const {server} = await start();
    await (await page.context().newCDPSession(page)).send('Storage.overrideQuotaForOrigin', {origin: new URL(server.address).origin, quotaSize: 1});
  },
  forbidden: (page) => page.addInitScript(() => {
    IDBFactory.prototype.open = () => { throw new DOMException('denied', 'SecurityError'); };
  }),
};
for (const [kind, before] of Object.entries(kFailures)) {
  test(`${kind} storage is reported, with a download that another browser imports`, async () => {
    let file;
    await withPage({hash: kLab, before}, async (page, tools) => {
      await tools.press('Link A–B');
      assert.match(await read(page), kind === 'full' ? /could not be saved\. The browser's storage is full/ : /could not be saved\. The browser does not let/);
      file = await downloaded(page, tools, 'Download my work');
    });
    await withPage({hash: '#work'}, async (page, tools) => {
      await importFile(page, tools, file);
      await until(async () => (await listed(page)).includes('Cut A–B'), 'the item is imported');
    });
  });
}

test('the file picker outlasts a garbage collection, and opens with no file chosen', async () => {
  await withPage({hash: '#work'}, async (page, tools) => {
    await importFile(page, tools, '');
    await until(async () => /was not exported from My work/.test(await read(page)), 'the empty file is refused');
    await page.evaluate(() => {
      HTMLInputElement.prototype.click = function () { window.picker = new WeakRef(this); };
    });
    await tools.press('Import');
    await (await page.context().newCDPSession(page)).send('HeapProfiler.collectGarbage');
    assert.equal(await page.evaluate(() => window.picker.deref()?.files.length), 0);
  });
});

test('a damaged import adds what is intact, and a damaged stored item is kept beside the others', async () => {
  await withPage({hash: kLab}, async (page, tools) => {
    await tools.press('Link A–B');
    await go(page, tools, '#v1/lab/raft');
    await tools.pressAll('Link A–C', 'Scenario', 'My work…');
    const file = await downloaded(page, tools, 'Export all');
    for (const name of ['Cut A–B', 'Cut A–C']) await tools.pressAll(`More for ${name}`, 'Delete', 'Dismiss the notice');
    await importFile(page, tools, file.replace('raft', 'rift'));
    await until(async () => /Imported 1 item\. Could not read 1 item/.test(await read(page)), 'the damage is reported');
    await tools.press('Dismiss the error');
    await importFile(page, tools, 'A letter');
    await until(async () => /was not exported from My work/.test(await read(page)), 'another file is refused');
    await page.evaluate(() => new Promise((resolve) => {
      indexedDB.open('paxoscope-work').onsuccess = ({target: {result}}) => {
        result.transaction('items', 'readwrite').objectStore('items').put({}, 'broken').transaction.oncomplete = resolve;
      };
    }));
    await until(() => page.evaluate(() => location.hash === '#work'), 'the address names My work');
    await page.reload();
    await until(async () => (await listed(page)).length > 0, 'the items are listed');
    assert.deepEqual(await listed(page), ['Cut A–B', 'Unreadable item']);
  });
});
