// Makes the file that a course system takes (Moodle, ILIAS, Canvas and others): this whole page, which there opens one lesson or
// exam and reports how it went (scorm.js). It is in SCORM 1.2 form, the one that all of them know.
import {pageBuild, requireBuild} from './build.js';
import {zipSync} from './zip.js';  // fflate; web/cmake/Zip.cmake builds it

const kFiles = 'files.json';  // the names of all that the page consists of
const kPage = 'index.html';
const kPassedAt = 50;  // The default pass mark in per cent. An exam's id or the LMS can override it.

// XML 1.0 forbids these characters even as references: most controls, lone surrogates, U+FFFE and U+FFFF.
const kNotXml = /[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

const escaped = (text) => text.replace(kNotXml, '\uFFFD').replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

async function fetchFile(name) {
  const response = await fetch(new URL(name, import.meta.url), {credentials: 'same-origin', cache: 'no-cache'});
  if (!response.ok) throw new Error(`${name} could not be loaded: ${response.status} ${response.statusText}`.trim());
  return {name, bytes: new Uint8Array(await response.arrayBuffer())};
}

function manifest(title, passedAt, files) {
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="paxoscope" version="1.2" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="all">
    <organization identifier="all">
      <title>${escaped(title)}</title>
      <item identifier="one" identifierref="page">
        <title>${escaped(title)}</title>${passedAt === null ? '' : `
        <adlcp:masteryscore>${passedAt}</adlcp:masteryscore>`}
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="${kPage}">
${files.map(({name}) => `      <file href="${escaped(name)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}

/** `opens`: a link's hash. Only an exam has a pass mark. Resolves to a Blob. */
export async function makeScormFile({title, opens, exam}) {
  const names = JSON.parse(new TextDecoder().decode((await fetchFile(kFiles)).bytes));
  const files = await Promise.all(names.map(fetchFile));
  await requireBuild(pageBuild());
  const page = files.find(({name}) => name === kPage);
  const passedAt = exam ? Number(/-pass(\d+)$/.exec(opens)?.[1] ?? kPassedAt) : null;
  const attributes = `data-opens="${escaped(opens)}"${passedAt === null ? '' : ` data-pass-mark="${passedAt}"`}`;
  const html = new TextDecoder().decode(page.bytes).replace('<html ', () => `<html ${attributes} `);
  page.bytes = new TextEncoder().encode(html);
  const entries = {'imsmanifest.xml': new TextEncoder().encode(manifest(title, passedAt, files))};
  for (const {name, bytes} of files) entries[name] = bytes;
  // The date is fixed, so that the same files make the same archive.
  return new Blob([zipSync(entries, {mtime: new Date(1980, 0, 1)})], {type: 'application/zip'});
}
