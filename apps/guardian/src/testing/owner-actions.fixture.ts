// Requests to one node by owners who are known by name.
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { signAsOwner, type TestFederation } from '@wardkeep/testing';
import { CheckUpService } from '../modules/backups/enrolment/check-up.service.js';
import { StagingService } from '../modules/backups/enrolment/staging.service.js';
import { StatementService } from '../modules/statements/statement.service.js';
import { keyOf, sealFor, type VersionChoices } from './claimants.fixture.js';
import type { FakeClock } from './fake-clock.js';
import { heldPayload } from './held-payload.js';
import { OWN_INDEX, type startNodeUnderTest } from './node-under-test.js';

type OwnerSays = 'veto' | 'policy' | 'check-in' | 'deletion' | 'erasure-request';
type Node = Awaited<ReturnType<typeof startNodeUnderTest>>;

export function ownerActionsOn({ get }: Pick<Node, 'get'>, clock: FakeClock, current: () => TestFederation) {
  return {
    /** Stages a version. Returns this node's receipt as `own`. */
    async stage(owner: string, policy: object | undefined, choices: VersionChoices) {
      const sealed = await sealFor(current(), owner, policy, choices);
      const head = {
        manifest: sealed.manifest.text,
        epochPart: sealed.epochPart.text,
        policy: sealed.policy.text,
        policyParcels: [...sealed.policyParcels],
        parcel: sealed.parcels.get(OWN_INDEX) ?? '',
      };
      return { sealed, own: await get(StagingService).stage(head, heldPayload(sealed.payload)) };
    },

    /** A statement of an owner who is known by name. */
    signAsOwner(owner: string, type: OwnerSays, fields: object): string {
      return signAsOwner(current(), keyOf(owner), type, { issuedAt: clock.now(), ...fields } as never).text;
    },

    /** Takes in what an owner says. */
    sayAs(owner: string, type: OwnerSays, fields: object) {
      return get(StatementService).accept({ text: this.signAsOwner(owner, type, fields) }, 'client');
    },

    /** Runs an owner's check-up. */
    checkUpOf(owner: string, asked: Parameters<CheckUpService['respond']>[1] = {}) {
      const nonce = encodeBase64url(systemRng.bytes(32));
      const { text } = signAsOwner(current(), keyOf(owner), 'check-up-request', {
        issuedAt: clock.now(),
        guardianIndex: OWN_INDEX,
        nonce,
      });
      return get(CheckUpService).respond(text, asked);
    },

    /** The claims in an owner's check-up. */
    async claimsShownTo(owner: string) {
      const { claims } = await this.checkUpOf(owner);
      return claims.map(({ claim, backupId, approvals }) => ({
        claimId: parseEnvelopeOf(claim, 'claim').id,
        backupId,
        approvals,
      }));
    },
  };
}
