/** What a life checks. */
export const INVARIANTS = {
  safety: 'no guardian releases earlier than the oracle allows, or to anybody else',
  seeds:
    'a seed that she did not choose comes with a doubt and is not renewed, and her own comes without a needless one',
  disclosure: 'a claimant learns that unmatched backups exist, and nothing else about them',
  retention: 'no guardian erases or loses a version that has to be kept',
  liveness: 'while q honest guardians respond, rightful requests succeed',
  invites:
    'an invite enrols people while it has uses and no longer, whoever is left out is told why, and a double tap begins one thing',
  'fail-closed': 'safety and retention also hold while reports are withheld',
  isolation: 'a damaged backup does not make a reshare leave another one behind',
  redundancy: 'every guardian holds every backup again, without its owner',
  'check-up': 'a check-up counts exactly the guardians that hold the backup intact',
  guesses: 'no path allows more than ten wrong guesses, and no version more than three wrong rehearsals',
  notice: 'each guardian notifies the owner, at every address that counts',
  announcement: 'each guardian announces deletions, loosenings and replacements',
  status: 'what operators, owners and claimants are shown about a claim is true',
  forecast: 'with no further statement or fault, "ready" is followed by a release, and "lost" or "stopped" by none',
  deadlines: 'the dates shown for the end of a wait and of a claim are true',
  expiry: 'a claimant whose claim has expired for an item is told so',
  mail: 'what owners, beneficiaries and claimants are mailed about a claim is true',
  defaults: 'a recovery renews with her conditions, and asks her after a recent loosening',
  attachments: 'each guardian can read the plan and the evidence of an open claim',
  tasks: 'each inbox asks for the match that a claim is waiting for',
  conditions: 'every guardian reports exactly the guardians that are offline, and a healed federation reports none',
  columns: 'the index columns of versions and claims equal their derivation',
  survival: 'the copies open everything that Health says would survive a fire, and old ones are deleted',
  suite: 'the first reshare after an upgrade switches to suite 2 for good, and new versions have that suite',
  home: 'only q guardians move the home, it outlasts reshares, restores and fires, and a check-up learns it',
  erasure: 'deleted and replaced versions are erased, and stay erased',
  'personal-data': 'plans, claims and death notices are kept for their documented time, and then erased',
  departure: 'a guardian that has left erases its shares and payloads',
} as const;

export type Invariant = keyof typeof INVARIANTS;

export class Violation extends Error {
  constructor(
    readonly invariant: Invariant,
    detail: string,
  ) {
    super(`${invariant}: ${detail}`);
  }
}
