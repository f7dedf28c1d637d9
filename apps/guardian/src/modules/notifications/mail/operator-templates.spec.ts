import { expect, it } from '@jest/globals';
import { CASE_TASKS, caseReference } from '@wardkeep/operator';
import { NODE_TASKS } from '../tasks/task-notices.js';
import { findTopic, renderOperatorMail, renderOperatorNtfy } from './operator-templates.js';

const votes = ['AAAA', 'BBBB'].map((claimId) => ({ kind: 'vote', claimId }) as const);

it('links to the case of the most pressing task, or to the list if several cases have it', () => {
  expect(findTopic('cases', [...votes, { kind: 'match', claimId: 'CCCC' }])).toMatchObject({
    headline: 'match',
    page: `/waiting?case=${caseReference('CCCC')}`,
  });
  expect([findTopic('cases', votes)?.page, findTopic('cases', [])]).toEqual(['/waiting', null]);
});

it('counts a case with two questions once', () => {
  const waiting = ['a', 'a', 'b'].map((id) => ({ kind: 'question' as const, claimId: id.repeat(43) }));
  expect(findTopic('signatures', waiting)?.tasks).toEqual(['question', 'question']);
});

it.each([...CASE_TASKS, ...NODE_TASKS, 'veto', 'repair', 'copies'] as const)(
  'translates %s, and has names only in mail',
  (headline) => {
    const notice = {
      headline,
      tasks: [],
      page: '/',
      federation: 'Ortiz',
      guardian: 'Chen',
      link: 'https://a.example/',
    };
    const [en, es] = [renderOperatorNtfy(notice, 'en'), renderOperatorNtfy(notice, 'es')];
    expect(en.isUrgent).toBe(true);
    expect(new Set([en.title, es.title, en.text, es.text]).size).toBe(4);
    expect(JSON.stringify([en, es])).not.toMatch(/Ortiz|Chen/);
    expect(JSON.stringify(renderOperatorMail(notice, 'es'))).toMatch(/Ortiz.*Chen/);
  },
);

it.each(['en', 'es'] as const)('implies no signature in the task about an owner key (%s)', (language) => {
  const notice = {
    headline: 'override',
    tasks: [],
    page: '/',
    federation: 'F',
    guardian: 'G',
    link: 'https://a.example/',
  } as const;
  const { title, text } = renderOperatorNtfy(notice, language);
  expect(`${title} ${text}`).not.toMatch(/override|sign|anulación|firm/i);
});
