// What a lecturer improvises in the lab, by mouse clicks alone on a 1280×720 projector.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';
import {stop, withPage} from './page.mjs';

after(stop);

const kSize = [1280, 720];
const kRunUntilLeader = ['Run until', 'A leader is elected'];
const kRunUntilOutcome = ['Run until', 'A future is resolved or cancelled'];

/** Runs in the page. Returns, as JSON, every item of the accessibility mirror, which lies exactly over what the canvas draws. */
const mirroredItems = () => JSON.stringify([...document.getElementById('mirror').children].map((element) => {
  const {left, top, right, bottom} = element.getBoundingClientRect();
  return {tag: element.tagName, name: element.getAttribute('aria-label') ?? element.textContent, left, top, right, bottom};
}));

const overlaps = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
const contains = (outer, inner) => outer.left <= inner.left && outer.top <= inner.top && inner.right <= outer.right && inner.bottom <= outer.bottom;

/** Clicks through the lab, and checks after every click that the stage has stayed in place and shows every server's log. */
class Lecturer {
  clicks = 0;
  #page;
  #tools;
  #items = [];
  /** Where the stage's parts were first seen. The servers are laid out for their number and their links. */
  #places = new Map();

  constructor(page, tools) {
    this.#page = page;
    this.#tools = tools;
  }

  /** Returns the names of the items on the screen that match. */
  names(pattern) {
    return this.#items.map(({name}) => name).filter((name) => pattern.test(name));
  }

  /** The current step's headline, a colon, and its reasons. */
  get sentence() {
    const why = this.#find(/^Why\?$/);
    return this.#items.find(({tag, top, bottom, left}) => tag === 'H2' && left < why.left && top < why.bottom && bottom > why.top).name;
  }

  /** Returns what the grid shows of a server's log. */
  log(server) {
    return this.#find(new RegExp(`^${server}'s log: `)).name.replace(/^.*?: /, '');
  }

  /** Clicks the middle of each named button in turn. Of several with one name, it takes the first. */
  async click(...names) {
    for (const name of names) {
      const button = this.#items.find((item) => item.tag === 'BUTTON' && item.name === name);
      assert.ok(button, `there is a button "${name}" among ${this.names(/./).join(' | ')}`);
      assert.ok(button.bottom - button.top >= 16, `"${name}" is in view`);
      await this.#page.mouse.click((button.left + button.right) / 2, (button.top + button.bottom) / 2);
      ++this.clicks;
      await this.checkStage(`after click ${this.clicks}, on "${name}"`);
    }
  }

  async checkStage(when) {
    await this.#tools.settled();
    this.#items = JSON.parse(await this.#page.evaluate(mirroredItems));
    const servers = await this.#page.evaluate(() => window.paxoscope.simulation.observe().servers.map(({id}) => String.fromCharCode(64 + id)));
    const cuts = await this.#page.evaluate(() => window.paxoscope.simulation.observe().links.filter(({up}) => !up).length);
    const stays = (part, place) => {
      if (!this.#places.has(part)) this.#places.set(part, place);
      assert.deepEqual(place, this.#places.get(part), `${part} has moved ${when}`);
    };
    const [heading, corner, play] = [/^Logs$/, /^Maximize the logs$/, /^Play$/].map((pattern) => this.#find(pattern));
    const logs = {left: heading.left - 16, top: heading.top, right: corner.right + 8, bottom: play.top};
    stays('the log area', logs);
    for (const server of servers) {
      const node = this.#find(new RegExp(`^Server ${server}$`));
      stays(`server ${server} of ${servers.length}, with ${cuts} cuts,`, [node.left + node.right, node.top + node.bottom]);
      const row = this.#find(new RegExp(`^${server}'s log: `));
      stays(`log ${server} of ${servers.length}`, [row.left, row.top]);
      assert.ok(contains(logs, row) && row.bottom - row.top >= 32, `${server}'s log is in view ${when}`);
      // A row's own buttons are its shadow entries, which lie inside it.
      const covering = this.#items.filter((item) => item.tag === 'BUTTON' && overlaps(item, row) && !contains(row, item));
      assert.deepEqual(covering, [], `no menu covers ${server}'s log ${when}`);
    }
  }

  #find(pattern) {
    const item = this.#items.find(({name}) => pattern.test(name));
    assert.ok(item, `the screen has ${pattern}`);
    return item;
  }
}

/** Opens the empty lab, presses the `preparation` buttons, and runs `body(lecturer, tools)`. */
const withLab = (preparation, body) => withPage({hash: '#v1/lab', size: kSize}, async (page, tools) => {
  await tools.pressAll(...preparation);
  const lecturer = new Lecturer(page, tools);
  await lecturer.checkStage('at the start');
  await body(lecturer, tools);
});

// Every click counts as an action, including those that open a menu or pick a server.
test('a minority\'s future is cancelled in at most 12 clicks', () => withLab([], async (lecturer, {observe}) => {
  const start = await observe();
  assert.deepEqual([start.protocol, start.servers.length], ['omnipaxos', 5]);

  await lecturer.click(...kRunUntilLeader, 'Partition', 'Server A', 'Apply the partition', 'Propose', 'Server A', ...kRunUntilLeader);
  assert.match(lecturer.log('A'), /^1 x=1.*; decided 0, length 1;/);
  for (const server of 'BCDE') assert.match(lecturer.log(server), /^decided 0, length 0;/);

  await lecturer.click('Heal', ...kRunUntilOutcome);
  assert.ok(lecturer.clicks <= 12, `${lecturer.clicks} clicks`);
  assert.match(lecturer.sentence, /^A cancels its proposal x=1\..*No later leader can bring it back/);
  for (const server of 'ABCDE') assert.match(lecturer.log(server), /^decided 0, length 0;/);
  assert.equal(lecturer.names(/^Cancelled shadow entry A#1\b/).length, 1, 'the cancelled entry stands beside A\'s log');
  assert.deepEqual((await observe()).futures.map(({command, state}) => [command, state]), [['x=1', 'cancelled']]);
}));

test('a server is replaced: the stop-sign is announced, and the new server fetches the log', () => withLab([], async (lecturer, {observe}) => {
  const stepUntil = async (sentence) => {
    for (let steps = 0; !sentence.test(lecturer.sentence); ++steps) {
      assert.ok(steps < 30, `a step says ${sentence}`);
      await lecturer.click('Step forward');
    }
  };

  await lecturer.click(...kRunUntilLeader);
  for (let i = 0; i < 3; ++i) await lecturer.click('Propose', 'Server A', ...kRunUntilOutcome);
  await lecturer.click('Reconfigure', 'Change the members…', 'Add a spare server', 'Member E', 'Member F', 'Propose {A,B,C,D,F}');
  assert.match(lecturer.sentence, /^A appends the stop-sign at index 4\./);
  assert.match(lecturer.log('A'), /^1 x=1.*2 y=2.*3 z=3.*4 stop.*; decided 3, length 4;/);

  await stepUntil(/^A decides the stop-sign and starts configuration 2\..*A, B, C, D and F/);
  assert.deepEqual(lecturer.names(/^config 2 begins/), ['config 2 begins after index 4']);
  await stepUntil(/^E decides the stop-sign and leaves the cluster\./);
  await stepUntil(/^F learns of the stop-sign and starts to fetch the log\./);
  assert.doesNotMatch(lecturer.log('F'), /x=1/);

  await stepUntil(/^F fetches entr/);
  assert.match(lecturer.log('F'), /fetched from [A-E]/);
  await stepUntil(/^F finishes the migration and starts configuration 2\./);
  assert.match(lecturer.log('F'), /^1 x=1.*2 y=2.*3 z=3.*4 stop.*; decided 4, length 4;/);
  const {servers} = await observe();
  assert.deepEqual(servers.filter(({configuration}) => configuration === 2).map(({id}) => id), [1, 2, 3, 4, 6]);
}));

test('Raft\'s Figure 8 is built by hand, and the timeline shows it', () => withLab(['Protocol', 'Raft'], async (lecturer, {observe, position}) => {
  /** Delivers the newest request of this type from `from` to each of `receivers`, and then its reply. */
  const exchange = async (type, from, receivers) => {
    for (const to of receivers) {
      await lecturer.click(`Messages from or to ${to}`, `Deliver: ${type} from ${from} to ${to}`, `Deliver: ${type} reply from ${to} to ${from}`);
    }
  };
  const timeOut = (server) => lecturer.click(`Time out: ${server}'s election timer`);
  const crashOrRestart = (server) => lecturer.click('Crash', `Server ${server}`);
  const terms = async () => (await observe()).servers.map(({cells}) => cells.map(({epoch}) => parseInt(epoch, 10)).join(' '));
  const holdersOfWrite = () => [...'ABCDE'].filter((server) => /\b1 x=1/.test(lecturer.log(server))).join('');

  await lecturer.click('Pending');
  await exchange('RequestVote', 'A', 'BC');
  await exchange('AppendEntries', 'A', 'BCDE');

  // (a) A leads term 1, and replicates x=1 to B only.
  await lecturer.click('Propose', 'Server A');
  await exchange('AppendEntries', 'A', 'B');
  assert.deepEqual(await terms(), ['1', '1', '', '', '']);

  // (b) A crashes. E wins term 2 without B's vote, and appends its own entry at index 1.
  await crashOrRestart('A');
  await timeOut('E');
  await exchange('RequestVote', 'E', 'BCD');
  await lecturer.click('Propose', 'Server E');
  assert.deepEqual(await terms(), ['1', '1', '', '', '2']);

  // (c) E crashes. A wins term 3 and repairs C's log, so x=1 is on a majority, but no entry of term 3 is.
  await crashOrRestart('E');
  await crashOrRestart('A');
  await timeOut('A');
  await timeOut('A');
  await exchange('RequestVote', 'A', 'BC');
  await lecturer.click('Drop stale');
  await exchange('AppendEntries', 'A', 'CC');
  assert.deepEqual(await terms(), ['1', '1', '1', '', '2']);
  assert.equal(holdersOfWrite(), 'ABC');
  assert.match(lecturer.log('A'), /committed 0, length 1$/);

  // (d) A crashes again. E wins term 4, and overwrites x=1.
  await crashOrRestart('A');
  await crashOrRestart('E');
  await timeOut('E');
  await timeOut('E');
  await exchange('RequestVote', 'E', 'BD');
  await lecturer.click('Drop stale');
  await exchange('AppendEntries', 'E', 'B');
  await lecturer.click('Deliver: AppendEntries from E to B');
  assert.match(lecturer.sentence, /^B deletes entry 1, and takes E's entr(y|ies) instead\..*had term 1, but the leader's has term 2/);
  assert.deepEqual(await terms(), ['1', '2', '1', '', '2']);
  assert.equal(holdersOfWrite(), 'AC');
  assert.equal(lecturer.names(/^Safe$/).length, 1);
  assert.equal((await position()).timeUs, 0, 'no simulated time has passed, so only event order can show this run');

  // The timeline scrolls with the playhead, so stepping back to the start brings all of it into view.
  await lecturer.click('Show the timeline');
  const shown = new Set();
  do {
    for (const name of lecturer.names(/: from event \d+$|^Arrow: /)) shown.add(name);
    await lecturer.click('Step back');
  } while ((await position()).event > 0);
  const startOf = (name) => Number(/\d+$/.exec(name)[0]);
  const story = [...shown].filter((name) => /^(Leader|[A-E] is down)/.test(name)).sort((a, b) => startOf(a) - startOf(b));
  assert.deepEqual(story.map((name) => name.split(':')[0]),
    ['Leader A, term 1', 'A is down', 'Leader E, term 2', 'E is down', 'Leader A, term 3', 'A is down', 'Leader E, term 4']);
  for (const arrow of [/RequestVote \(term 2\) from E/, /RequestVote \(term 3\) from A/, /RequestVote \(term 4\) from E/,
    /AppendEntries \(x=1\) from A to B, delivered/, /AppendEntries \(after 1\) from A to C, delivered/,
    /AppendEntries \(after 1\) from E to B, delivered/]) {
    assert.ok([...shown].some((name) => arrow.test(name)), `${arrow} is among ${[...shown].join(' | ')}`);
  }
}));

test('a newcomer steps through a leader change with a clicker, and a reload or a link keeps the view', async () => {
  await withPage({hash: '', size: kSize}, async (page, {pressAll, ready, settled}) => {
    const adoption = page.getByRole('heading', {name: /^E takes over, and adopts B's log/});
    await pressAll('Show: Lab', 'Crash the leader');
    for (let clicks = 0; clicks < 3; ++clicks) {
      await page.keyboard.press('PageDown');
      await settled();
    }
    await adoption.waitFor();
    const link = await page.evaluate(() => window.paxoscope.simulation.permalink());
    assert.match(link, /&view=leader-change&/);
    await page.reload();
    await ready();
    await adoption.waitFor();
    const show = async (hash) => {
      await page.evaluate((address) => { location.hash = address; }, hash);
      await settled();
    };
    await show(link.replace('&view=leader-change', ''));
    await page.getByRole('heading', {name: /^E has a quorum of promises/}).waitFor();
    await show(link);
    await adoption.waitFor();

    await pressAll('Follow the story');
    const following = await page.evaluate(() => window.paxoscope.simulation.permalink());
    assert.match(following, /&follow=1&/);
    await page.reload();
    await ready();
    await settled();
    assert.match(await page.evaluate(() => window.paxoscope.simulation.permalink()), /&follow=1&/);
  });
});
