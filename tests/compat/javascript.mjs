// Lists the JavaScript interface of a built site: node javascript.mjs SITE
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {fileURLToPath, pathToFileURL} from 'node:url';

const kScenarios = ['quorum-loss', 'replace-one', 'register', 'raft-five-logs', 'duplicate-command', 'byzantine-equivocation',
  'three-phase-commit'];
const kQueries = ['observe', 'pending', 'violations', 'lesson', 'summary', 'position', 'place'];

/** Adds the path of every key in `value` to `paths`. */
function addKeyPaths(value, prefix, paths) {
  if (Array.isArray(value)) {
    for (const item of value) addKeyPaths(item, `${prefix}[]`, paths);
  } else if (value !== null && typeof value === 'object') {
    for (const [key, item] of Object.entries(value)) {
      paths.add(`${prefix}.${key}`);
      addKeyPaths(item, `${prefix}.${key}`, paths);
    }
  }
}

/** Lists the members of each interface and class in a declaration file, as "Type.member". */
function declaredMembers(typings) {
  const types = typings.matchAll(/^export (?:declare )?(?:interface|class) (\w+)[^\n]*\{\n(.*?)^\}/gms);
  return [...types].flatMap(([, type, body]) =>
    [...body.matchAll(/^ {2}(?:static |readonly )*(\w+)\??[:(<]/gm)].map(([, member]) => `declared ${type}.${member}`));
}

/** Returns the module's exports, methods, declared types and the keys of the objects that it returns. */
export async function describeModule(site) {
  const exports = await import(pathToFileURL(path.join(site, 'paxoscope.js')).href);
  const module = await exports.default();
  const {Simulation} = module;
  const typings = readFileSync(path.join(site, 'paxoscope.d.ts'), 'utf8');
  const items = new Set([
    ...Object.keys(exports).map((name) => `export ${name}`),
    ...Object.keys(module).map((name) => `module.${name}`),
    ...Object.getOwnPropertyNames(Simulation).map((name) => `Simulation.${name}`),
    ...Object.getOwnPropertyNames(Simulation.prototype).map((name) => `simulation.${name}`),
    ...[...typings.matchAll(/^export (?:declare )?(?:interface|type|class) (\w+)/gm)].map(([, name]) => `type ${name}`),
    ...declaredMembers(typings),
    ...Simulation.protocols().map((id) => `protocol ${id}`),
  ]);
  addKeyPaths(Simulation.builtin(), 'builtin()', items);
  for (const id of kScenarios) {
    const simulation = Simulation.fromBuiltin(id);
    for (const advance of [() => simulation.seek(120), () => simulation.runToEnd()]) {
      advance();
      for (const query of kQueries) addKeyPaths(simulation[query](), `${query}()`, items);
    }
    addKeyPaths(await exports.decodeLink(await simulation.permalink()), 'decodeLink()', items);
    simulation.delete();
  }
  return [...items].sort();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(JSON.stringify(await describeModule(process.argv[2])));
