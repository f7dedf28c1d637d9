import { describe, expect, it } from '@jest/globals';
import { joinPastedLines } from './paste-one-line.js';

describe('when text is pasted into a masked field', () => {
  it('joins its lines with one space', () => {
    expect(joinPastedLines('the red canoe \r\n\r\nof Uncle Ben\n')).toBe('the red canoe of Uncle Ben');
  });

  it('leaves a single line to the browser', () => {
    expect(joinPastedLines(' the red canoe')).toBeNull();
  });
});
