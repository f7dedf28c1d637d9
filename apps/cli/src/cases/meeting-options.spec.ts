import { expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readMeeting } from './meeting-options.js';

const read = (options: object) =>
  readMeeting(
    { sameName: false, method: 'known-personally', ...options },
    fakeTerminal('', ['Rai', 'Maya', '1980-05-01']),
    () => Promise.reject(new Error('the case is not needed')),
  );

it('signs the document none for a known claimant, unless one is named', async () => {
  expect((await read({})).documents).toEqual(['none']);
  expect((await read({ document: ['voter card'] })).documents).toEqual(['voter card']);
});

it('reads a corrected date of birth with its proof', async () => {
  const { formerBirthDate } = await read({ formerBirthDate: '१९८२-xx-xx', birthDateProof: 'civil-record' });
  expect(formerBirthDate).toEqual({ dateOfBirth: '1982-XX-XX', proof: 'civil-record' });
});

it.each([
  { method: 'video' },
  { formerBirthDate: '1982-01-01' },
  { birthDateProof: 'court-order' },
  { formerBirthDate: '1982-01-01', formerNameFile: 'maiden.json', nameProof: 'court-order' },
])('throws USAGE for %j', async (options) => {
  await expect(read(options)).rejects.toMatchObject({ code: 'USAGE' });
});
