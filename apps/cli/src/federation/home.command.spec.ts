import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { askHome, confirmHome } from './home.command.js';

const HOME = { url: 'https://app.example', holder: 'Valley Software' };

describe('when a founder names the home', () => {
  it("offers the build's address, and says what its holder can do", async () => {
    const terminal = fakeTerminal('', ['', HOME.holder]);
    expect(await askHome({}, HOME.url, terminal)).toEqual(HOME);
    expect(terminal.said.err).toMatch(/\[https:\/\/app\.example\].*could read what owners type/);
    expect(await askHome({ holder: HOME.holder }, HOME.url, fakeTerminal())).toEqual(HOME);
  });

  it('asks for an address if the build has none, and throws USAGE if it cannot', async () => {
    expect(await askHome({}, null, fakeTerminal('', [HOME.url, HOME.holder]))).toEqual(HOME);
    await expect(askHome({ holder: HOME.holder }, null, fakeTerminal())).rejects.toMatchObject({ code: 'USAGE' });
  });
});

describe('when a founder signs by fingerprint', () => {
  it('shows the home and asks', async () => {
    const terminal = fakeTerminal('', ['no']);
    await expect(confirmHome(HOME, undefined, terminal)).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
    expect(terminal.said.err).toContain('It is run by Valley Software');
  });

  it("accepts only the proposal's own address from a script", async () => {
    await expect(confirmHome(HOME, 'app.example/', fakeTerminal())).resolves.toBeUndefined();
    await expect(confirmHome(HOME, undefined, fakeTerminal())).rejects.toMatchObject({ code: 'USAGE' });
    for (const home of [{ ...HOME, url: 'https://other.example' }, null])
      await expect(confirmHome(home, HOME.url, fakeTerminal())).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });
});
