// Who survives partial connectivity: what `paxoscope table --json` has measured, as tables. Each cell opens its run.

const kUsual = 5;  // servers; a script that makes no sense with so many stands there with its own number

/** Column headings, by the ID that `paxoscope table` gives each scenario. Any other ID is shown as it is. */
const kHeadings = new Map([
  ['quorum-loss', 'quorum loss'],
  ['constrained', 'constrained election'],
  ['half-deaf leader', 'leader cannot receive'],
  ['mute leader', 'leader cannot send'],
  ['rejoin', 'follower rejoins'],
  ['line of five', 'chain of five'],
]);

function element(name, text, ...children) {
  const made = document.createElement(name);
  made.textContent = text;
  made.append(...children);
  return made;
}

/** `cell`: a line of the file. */
function cellOf(cell) {
  if (!cell) return element('td', '–');
  const {median, max} = cell.downtime_timeouts;
  const share = cell.recovers / cell.seeds;
  const link = element('a', share === 0 ? 'stuck' : `${share < 0.5 ? 'stuck' : median.toFixed(1)} · ${share < 1 ? 'stuck' : max.toFixed(1)}`);
  link.href = `./${cell.link}`;
  const made = element('td', '', link);
  made.dataset.recovers = share === 1 ? 'always' : share === 0 ? 'never' : 'sometimes';
  const notes = [];
  if (share > 0 && share < 1) notes.push(`stuck in ${Math.round(100 * (1 - share))}% of runs`);
  if (cell.unstable > 0) notes.push(`leaders keep changing in ${cell.unstable} of ${cell.seeds} runs`);
  if (cell.published !== undefined) notes.push(`published: ${cell.published ? 'recovers' : 'stuck'}`);
  if (notes.length) made.append(element('small', notes.join('; ')));
  return made;
}

function tableOf(title, cells) {
  const scripts = new Map(cells.map((cell) => [cell.script, cell]));
  const protocols = new Map(cells.map((cell) => [cell.protocol, cell.name]));
  const head = element('tr', '', element('td', ''));
  for (const [script, {text, servers}] of scripts) {
    const heading = kHeadings.get(script) ?? script;
    const column = element('th', servers === kUsual || title !== '' ? heading : `${heading} (${servers} servers)`);
    column.scope = 'col';
    column.title = text;
    head.append(column);
  }
  const table = element('table', '', element('thead', '', head));
  const body = table.appendChild(element('tbody', ''));
  for (const [protocol, name] of protocols) {
    const row = body.appendChild(element('tr', ''));
    row.append(element('th', name));
    row.firstChild.scope = 'row';
    for (const script of scripts.keys())
      row.append(cellOf(cells.find((cell) => cell.protocol === protocol && cell.script === script)));
  }
  const frame = element('div', '', table);
  frame.className = 'scrolls';
  return title === '' ? frame : element('details', '', element('summary', title), frame);
}

/** Describes each scenario, and the differences from its published results. In the table, they would leave no room for the figures. */
function notesOf(cells) {
  const list = element('dl', '');
  for (const [script, {text}] of new Map(cells.map((cell) => [cell.script, cell]))) {
    const differences = cells.filter((cell) => cell.script === script && cell.difference);
    list.append(element('dt', kHeadings.get(script) ?? script), element('dd', text),
      ...differences.map(({name, difference}) => element('dd', `${name}: ${difference}`)));
  }
  return list;
}

async function show() {
  const response = await fetch('survival.jsonl');
  if (!response.ok) throw new Error(response.statusText);
  const cells = (await response.text()).trim().split('\n').map((line) => JSON.parse(line));
  const usual = cells.filter((cell) => cell.servers <= kUsual);
  const others = [...new Set(cells.map((cell) => cell.servers))].filter((servers) => servers > kUsual).sort((a, b) => a - b);
  const place = document.getElementById('missing');
  place.before(tableOf('', usual), notesOf(usual));
  for (const servers of others) place.before(tableOf(`With ${servers} servers`, cells.filter((cell) => cell.servers === servers)));
}

show().catch(() => { document.getElementById('missing').hidden = false; });
