// Checks the H.264 that a browser's encoder returns, in the format that MP4 stores (ISO/IEC 14496-15).

const kSpsType = 7;
const kPpsType = 8;
/** The values of profile_idc for Baseline, Main, Extended and the High profiles. */
const kProfiles = [66, 77, 88, 100, 110, 122, 244];
const kMinSpsBytes = 5;

/** Returns a NAL unit's type, or a number above 31 if its forbidden bit is set. */
const typeOf = (/** @type {Uint8Array} */ unit) => unit[0] & 0x9f;
const repeatsHeader = (/** @type {Uint8Array} */ unit) => unit[0] === unit[1];

/**
 * Returns the NAL unit whose length field is at `offset`. Throws if it is empty or does not fit.
 * @param {Uint8Array} bytes
 * @param {number} offset
 * @param {number} lengthBytes the size of the length field
 */
function readUnit(bytes, offset, lengthBytes) {
  const start = offset + lengthBytes;
  const length = bytes.subarray(offset, start).reduce((sum, byte) => sum * 256 + byte, 0);
  if (length === 0 || start + length > bytes.length) throw new Error('It returned malformed H.264.');
  return bytes.subarray(start, start + length);
}

/**
 * Returns a well-formed copy of an AVCDecoderConfigurationRecord, or throws. Firefox on Windows writes the header byte of each
 * parameter set twice, and can leave the record's reserved bits unset. Browsers play such a file, but other players refuse it.
 * @param {Uint8Array} record
 * @returns {Uint8Array}
 */
export function repairAvcRecord(record) {
  let offset = 5;
  const readSets = (/** @type {number} */ countMask) => Array.from({length: record[offset++] & countMask}, () => {
    const unit = readUnit(record, offset, 2);
    offset += 2 + unit.length;
    return unit;
  });
  let sequenceSets = readSets(0x1f);
  let pictureSets = readSets(0xff);
  // No profile has the number of an SPS's header byte, so the repetition is certain there.
  if (sequenceSets.some(repeatsHeader)) {
    [sequenceSets, pictureSets] = [sequenceSets, pictureSets].map((sets) => sets.map((unit) => unit.subarray(repeatsHeader(unit) ? 1 : 0)));
  }
  const isValid = record[0] === 1 && sequenceSets.length > 0 && pictureSets.length > 0 &&
    sequenceSets.every((unit) => typeOf(unit) === kSpsType && unit.length >= kMinSpsBytes && kProfiles.includes(unit[1])) &&
    pictureSets.every((unit) => typeOf(unit) === kPpsType && unit.length > 1 && !repeatsHeader(unit));
  if (!isValid) throw new Error('It returned malformed H.264 parameter sets.');

  const withLength = (/** @type {Uint8Array} */ unit) => [unit.length >> 8, unit.length & 0xff, ...unit];
  return Uint8Array.from([1, ...sequenceSets[0].subarray(1, 4), 0xfc | record[4], 0xe0 | sequenceSets.length,
    ...sequenceSets.flatMap(withLength), pictureSets.length, ...pictureSets.flatMap(withLength), ...record.subarray(offset)]);
}

/**
 * Throws unless `frame` is a sequence of NAL units that a player can decode with `record`.
 * @param {Uint8Array} frame
 * @param {Uint8Array} record the file's record
 * @param {Uint8Array} [newRecord] the record that came with this frame. A file has only one, so a frame that needs other
 *   parameter sets must contain them.
 */
export function checkAvcFrame(frame, record, newRecord = record) {
  const lengthBytes = (record[4] & 3) + 1;
  const types = new Set();
  for (let offset = 0; offset < frame.length;) {
    const unit = readUnit(frame, offset, lengthBytes);
    types.add(typeOf(unit));
    offset += lengthBytes + unit.length;
  }
  if (newRecord.join() !== record.join() && !(types.has(kSpsType) && types.has(kPpsType))) {
    throw new Error('It changed its H.264 parameter sets in the middle of the video.');
  }
}
