import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { restoreProgressOn } from './share-file.command.js';

function draw(lines: readonly string[], answers?: string[]): string {
  const terminal = fakeTerminal('', answers);
  const progress = restoreProgressOn(terminal);
  for (const line of lines) progress.listener(line);
  progress.end();
  return terminal.said.err;
}

describe('progress of a restore', () => {
  it('redraws one line, and ends it with a newline', () => {
    const drawn = draw(['{"step":"write","percent":7}', '{"step":"check","percent":40}'], []);
    const shown = drawn.split('\r\u001B[2K');
    expect(shown).toEqual([
      '',
      '  writing the database … 7 %',
      "  verifying each part against its owner's signature … 40 %\n",
    ]);
  });

  it('ignores other output of the node, and prints nothing when not interactive', () => {
    expect(draw(['{"code":"SHARE_STALE","message":"step"}'], [])).toBe('');
    expect(draw(['{"step":"write","percent":7}'])).toBe('');
  });
});
