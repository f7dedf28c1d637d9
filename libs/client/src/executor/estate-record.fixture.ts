/** Scripted nodes' answers about an estate. */
import { type EstateRecord, type KemOffer, parseEnvelopeOf, sealEstateRecord } from '@wardkeep/protocol/internal';

export const EMPTY_ESTATE: EstateRecord = {
  asOf: 100,
  reportedBy: [],
  federation: '',
  words: [],
  status: 'approved',
  deceased: [],
  claimant: null,
  diedOn: '2030-11-02',
  evidence: [],
  votes: [],
  items: [],
  mayLackEntries: false,
};

/** The handler of a node in `epoch` that gives this record. */
export const answeringWith =
  (record: EstateRecord, epoch: number) =>
  async ({ query, kem }: { query: string; kem: KemOffer }) => {
    const { id, body } = parseEnvelopeOf(query, 'claim-query');
    return { epoch, sealed: await sealEstateRecord({ ...body, queryId: id }, kem.key, record) };
  };
