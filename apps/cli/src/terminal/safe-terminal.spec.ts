import { describe, expect, it } from '@jest/globals';
import { runCli } from '../program.js';
import { fakeTerminal } from './fake-terminal.fixture.js';
import { safeTerminal } from './safe-terminal.js';

describe('when outside text has control characters', () => {
  const NAME = '/none\u001b[31m\nDone\u009b\u202e';
  const run = async (...more: string[]) => {
    const terminal = fakeTerminal();
    await runCli(['portal', 'digest', '--folder', NAME, ...more], terminal, new AbortController().signal);
    return terminal.said;
  };

  it('shows them as escapes, on one line', async () => {
    expect((await run()).err).toContain('/none\\u001b[31m Done\\u009b\\u202e');
  });

  it('keeps them in JSON, escaped', async () => {
    const { out } = await run('--json');
    expect(out).toMatch(/^[ -~]+\n$/);
    expect(JSON.parse(out).message).toContain(NAME);
  });

  it('lets a progress line erase its own line, and nothing else', () => {
    const terminal = fakeTerminal('', []);
    safeTerminal(terminal).err('\r\u001b[2Kname\r\u001b[2K');
    expect(terminal.said.err).toBe('\r\u001b[2Kname\\u000d\\u001b[2K');
  });
});
