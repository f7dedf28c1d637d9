/** The invented people of the playground. Its pages read this file too. */

/** She has no mailbox, and loses her phone. Her sentence is only for a visitor who chooses one. */
export const OWNER = {
  identity: { surname: 'Okello', givenNames: 'Amina', dateOfBirth: '1988-03-14' },
  phone: '+256712345678',
  memorable: 'mango tree behind the old school',
} as const;

/** She has died. Another person than the owner, whose every act would be a sign of life. */
export const DECEASED = {
  identity: { surname: 'Quispe', givenNames: 'Rosa', dateOfBirth: '1951-09-02' },
  mail: 'rosa@example.org',
  message: 'Mateo, this is for the children’s school. Love, Mamá',
} as const;

export const HEIR = {
  identity: { surname: 'Quispe', givenNames: 'Mateo', dateOfBirth: '1979-06-21' },
  mail: 'mateo@example.org',
} as const;

/** The operator of the first guardian. */
export const OPERATOR = 'ada';

/** Published BIP-39 test vectors, so that nobody mistakes them for wallets to use. */
export const SEEDS = {
  owner: 'legal winner thank year wave sausage worth useful legal winner thank yellow',
  deceased: 'letter advice cage absurd amount doctor acoustic avoid letter advice cage above',
} as const;
