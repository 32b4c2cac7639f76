// Comparing protocols by clicks alone, and opening a recorded history.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {after, test} from 'node:test';
import {kRoot} from '../module/native.mjs';
import {stop, until, withPage} from './page.mjs';

after(stop);

/**
 * Returns the text of the file that `action` makes the page save.
 * @param {import('playwright-core').Page} page
 * @param {() => Promise<void>} action
 */
async function savedText(page, action) {
  const [download] = await Promise.all([page.waitForEvent('download'), action()]);
  return readFileSync(await download.path(), 'utf8');
}

test('OmniPaxos and Raft are compared over three regions with a partition, and the CSV is exported', async () => {
  await withPage({}, async (page, {press, pressAll, scrollTo}) => {
    await pressAll('Scenario', 'Lessons and experiments…');
    await scrollTo('Three regions, one partition', {x: 500, y: 500});
    await pressAll('Three regions, one partition', 'Compare side by side', 'Raft', 'View: Everything');
    const shown = await page.locator('#mirror').textContent() ?? '';
    assert.match(shown, /Faults: Partition, 10–20 s/);

    const csv = await savedText(page, () => press('Export CSV'));
    const [header, ...rows] = csv.trimEnd().split('\n').map((line) => line.split(','));
    assert.deepEqual(header, ['time_s', 'protocol', 'seed', 'completed_ops', 'ops_per_s', 'p50_ms', 'p99_ms']);
    for (const [id, name] of [['omnipaxos', 'OmniPaxos'], ['raft', 'Raft']]) {
      const windows = rows.filter((row) => row[1] === id);
      assert.equal(windows.length, 60);
      const total = windows.reduce((sum, row) => sum + Number(row[3]), 0);
      assert.ok(shown.includes(`Operations, ${name}: ${total.toLocaleString('en-US')}`));
      assert.ok(windows.slice(20, 24).some((row) => row[3] === '0' && row[5] === ''), 'the election is a gap');
      assert.ok(Number(windows[38][5]) > Number(windows[18][5]), 'commits are slower while the quorum needs Asia');
    }
    assert.equal(csv, await page.evaluate('window.paxoscope.simulation.metrics().csv'));
  });
});

test('Test on all protocols gives the figures of the command, and so does its address', async () => {
  const table = (source) => execFileSync(`${kRoot}/build/native/paxoscope`, ['table', source, '--csv'], {encoding: 'utf8', stdio: 'pipe'});
  await withPage({hash: '#v1/chained-relay/omnipaxos'}, async (page, {press, button}) => {
    const exported = async () => {
      await button('Export CSV').waitFor();
      return (await savedText(page, () => press('Export CSV'))).replace('\uFEFF', '');
    };
    await press('Compare side by side');
    await button('Test on all protocols').dispatchEvent('click');
    const csv = await exported();
    assert.equal(csv, table('chained-relay'));
    await until(() => page.url().includes('#experiment/20/'), 'the address');
    assert.equal(table(page.url()), csv);
    await page.reload();
    assert.equal(await exported(), csv);
  });
});

test('a dropped history opens at its conflict, and its text stays text', async () => {
  const history = '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value "<img src=x>"}\n';
  await withPage({}, async (page, {press}) => {
    await page.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'history.edn'));
      window.dispatchEvent(new DragEvent('drop', {dataTransfer, cancelable: true}));
    }, history);
    await until(async () => (await page.locator('#mirror').textContent())?.includes('Not linearizable: history.edn'), 'the verdict');
    await press('Show process 0: read "<img src=x>", lines 1 to 2');
    assert.match(await savedText(page, () => press('Export HTML')), /<li>process 0: read &quot;&lt;img src=x&gt;&quot;/);
  });
});
