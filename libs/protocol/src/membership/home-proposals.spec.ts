import { describe, expect, it } from '@jest/globals';
import { findHome, type HomeVote } from './app-home.js';
import { type HomeChoice, isOnHostOf, listHomeNumbers, listHomeProposals } from './home-proposals.js';
import { EPOCHS } from './members.fixture.js';

const homeAt = (name: string): HomeChoice => ({ url: `https://${name}.example`, holder: name });
const [valley, hill] = [homeAt('valley'), homeAt('hill')];

describe.each(EPOCHS)('when a home is proposed in epoch $epoch', ({ config, membership, indexes }) => {
  const q = config.size.approvalThreshold;
  const [ada, ben] = indexes as [number, number];
  const mallory = indexes.at(-1)!;
  const vote = (index: number, number: number, home: HomeChoice, epoch: number = config.epoch): HomeVote => {
    const configId = membership.findEpoch(epoch)?.id;
    const body = { configId, epoch, number, issuedAt: 0, ...home };
    return { by: { index, epoch, configId }, body, text: '' } as unknown as HomeVote;
  };
  const agreed = (number: number, home: HomeChoice) => indexes.slice(0, q).map((index) => vote(index, number, home));
  const numbers = (index: number, home: HomeChoice, votes: HomeVote[]) =>
    listHomeNumbers(home, index, votes, membership);

  it('begins with number 1, joins a proposal of the same, and signs nothing twice', () => {
    const votes = [vote(ada, 1, valley)];
    expect([numbers(ada, valley, []), numbers(ben, valley, votes), numbers(ada, valley, votes)]).toEqual([
      [1],
      [1],
      [],
    ]);
    expect(numbers(mallory, valley, agreed(1, valley))).toEqual([]);
  });

  it('takes a new number for another holder, a move, or a rival of its own vote', () => {
    expect(numbers(ben, { ...valley, holder: 'Eve' }, [vote(ada, 1, valley)])).toEqual([2]);
    expect(numbers(ada, hill, agreed(1, valley))).toEqual([2]);
    expect(numbers(ben, valley, [vote(ada, 1, valley), vote(ben, 1, hill)])).toEqual([2]);
  });

  it('asks a signer again once his home has a new number', () => {
    const votes = [vote(ada, 1, valley), vote(ben, 1, hill), vote(ben, 2, valley)];
    expect(listHomeProposals(ada, votes, membership)).toMatchObject([{ ...valley, isSigned: false }]);
    expect(numbers(ada, valley, votes)).toEqual([2]);
  });

  it('does not follow one guardian to the last number', () => {
    const votes = [vote(mallory, 1_000_000, valley)];
    expect(listHomeProposals(ada, votes, membership)).toEqual([]);
    expect(numbers(ada, valley, votes)).toEqual([1]);
  });

  it('shows only the latest proposal of each guardian, and none that is in force', () => {
    const flood = Array.from({ length: 200 }, (_, at) => vote(mallory, at + 2, homeAt(`trap${at}`)));
    expect(listHomeProposals(ada, [...agreed(1, valley), ...flood], membership)).toEqual([
      { ...homeAt('trap199'), signedBy: [mallory], isSigned: false },
    ]);
  });

  it('comes into force with q honest guardians, while another keeps proposing it anew', () => {
    const votes: HomeVote[] = [];
    for (const index of indexes.slice(0, q)) {
      votes.push(...numbers(index, valley, votes).map((number) => vote(index, number, valley)));
      votes.push(vote(mallory, Math.max(...votes.map(({ body }) => body.number)) + 1, valley));
    }
    const honest = votes.filter(({ by }) => by.index !== mallory);
    expect(findHome(honest, membership)).toMatchObject(valley);
  });
});

it('leaves number 1 of a later epoch to the standing home', () => {
  const { membership, indexes } = EPOCHS.find(({ epoch }) => epoch > 1)!;
  const founders = membership.chain[0].config.guardians.map(({ index }) => index);
  const founding = { epoch: 1, configId: membership.chain[0].config.id };
  const votes = founders.map((index) => ({ by: { index, ...founding }, body: { ...founding, number: 7, ...valley } }));
  expect(listHomeNumbers(hill, indexes[0]!, votes as unknown as HomeVote[], membership)).toEqual([2]);
});

it.each([
  ['https://ada.example/app', 'https://ada.example', true],
  ['https://ada.example:8443', 'https://ADA.example./node', true],
  ['https://admin.ada.example', 'https://ada.example', true],
  ['http://localhost:8420', 'http://127.0.0.1:8420', true],
  ['http://127.0.0.1:8430', 'http://127.0.0.1:8420', false],
  ['https://canada.example', 'https://ada.example', false],
  ['https://app.host.example', 'https://ada.host.example', false],
])('judges whether %s is on the host of %s: %s', (home, guardian, isOn) => {
  expect(isOnHostOf(home, guardian)).toBe(isOn);
});
