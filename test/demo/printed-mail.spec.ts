import { describe, expect, it } from '@jest/globals';
import { createTransport } from 'nodemailer';
import { formatMail, readMail } from './printed-mail.js';

const ROUTE = { from: 'a@example.org', to: 'b@example.org' };

describe('mail in the terminal', () => {
  it.each([
    ['Plain', 'One\n\nTwo = 2\n'],
    ['Ha comenzado el plazo de espera de su recuperación, según la federación', `${'Línea larga. '.repeat(20)}Fin\n`],
    ['港の守り手', '港の守り手からのお知らせ\n'],
  ])('is read back as it was written: %s', async (subject, text) => {
    const transport = createTransport({ streamTransport: true, buffer: true, newline: 'windows' });
    const { message } = await transport.sendMail({ ...ROUTE, subject, text });
    expect(readMail(message as Buffer)).toEqual({ subject, text });
  });

  it('has a margin on every line, and no control characters', () => {
    const printed = formatMail({ ...ROUTE, subject: 'A\nB', text: 'C\u001b[2J\rD\nE' }, false);
    expect(printed.split('\n').slice(2)).toEqual(['| Subject: A B', '|', '| C\\u001b[2J\\u000dD', '| E', '']);
  });
});
