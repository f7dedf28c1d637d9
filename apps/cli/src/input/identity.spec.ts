import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readMemorable } from './ask-secret.js';
import { readIdentity } from './identity.js';
import { requireOneStandardInput } from './read-input.js';

const ANNA = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };

describe('when an identity is read from standard input', () => {
  it('returns the canonical form', async () => {
    const { normalized } = await readIdentity('-', fakeTerminal(JSON.stringify(ANNA)));
    expect(normalized.display).toBe('ERIKSSON, ANNA MARIA, 1974-08-12');
  });

  it.each([
    ['no json', 'Anna'],
    ['a missing field', JSON.stringify({ surname: 'Eriksson', givenNames: 'Anna' })],
    ['an unknown field', JSON.stringify({ ...ANNA, middleName: 'X' })],
  ])('throws FILE_INVALID for %s, without quoting it', async (_, text) => {
    const failure = readIdentity('-', fakeTerminal(text));
    await expect(failure).rejects.toMatchObject({ name: 'CliError', code: 'FILE_INVALID' });
    await expect(failure).rejects.not.toThrow('Anna');
  });

  it('names an unknown key in the error', async () => {
    const reading = readIdentity('-', fakeTerminal(JSON.stringify({ ...ANNA, nationality: 'SWE' })));
    await expect(reading).rejects.toThrow('identity file, line 1: unknown key nationality');
  });

  it('throws SCRIPT_NOT_SUPPORTED for a script without a transliteration table', async () => {
    const text = JSON.stringify({ ...ANNA, surname: 'ᚠᚢ' });
    await expect(readIdentity('-', fakeTerminal(text))).rejects.toMatchObject({ code: 'SCRIPT_NOT_SUPPORTED' });
  });
});

describe('when an identity is asked for', () => {
  it('shows the normalised form to compare with the passport', async () => {
    const terminal = fakeTerminal('', ['Müller', 'Jörg', '1980-01-02']);
    await readIdentity(undefined, terminal);
    expect(terminal.said.err).toContain('MUELLER / MULLER, JOERG / JORG, 1980-01-02');
    expect(terminal.said.err).toContain('either way');
  });

  it('throws USAGE without an interactive terminal', async () => {
    await expect(readIdentity(undefined, fakeTerminal())).rejects.toMatchObject({ code: 'USAGE' });
  });
});

describe('when memorable information is read', () => {
  it('throws FILE_UNREADABLE without the file', async () => {
    const reading = readMemorable('/nowhere/at/all', fakeTerminal(), { isNew: false });
    await expect(reading).rejects.toMatchObject({ code: 'FILE_UNREADABLE' });
  });

  it('throws NOT_CONFIRMED when the two entries differ', async () => {
    const reading = readMemorable(undefined, fakeTerminal('', ['blue horse', 'blue house']), { isNew: true });
    await expect(reading).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });

  it('prompts only once for an existing backup', async () => {
    await expect(readMemorable(undefined, fakeTerminal('', ['blue horse']), { isNew: false })).resolves.toBe(
      'blue horse',
    );
  });

  it('throws USAGE when two options read standard input', () => {
    expect(() => requireOneStandardInput('-', undefined, '-')).toThrow('only one file');
  });
});
