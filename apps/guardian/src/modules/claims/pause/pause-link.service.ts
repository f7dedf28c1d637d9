import { Injectable } from '@nestjs/common';
import { encodeBase64url, equalBytes, utf8 } from '@wardkeep/crypto/internal';
import { statementIdField, type StatementId, repairLink } from '@wardkeep/protocol/internal';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { PAUSE_QUERY } from '../../../platform/web/pause-redirect.js';
import { claimProblem } from '../claim-problems.js';

const ID_BYTES = 6;
const MAC_BYTES = 16;

export interface PauseLink {
  readonly claimId: StatementId;
  /** Differs between the recipients of one claim's warnings. */
  readonly link: string;
  readonly language: 'en' | 'es';
}

/** Makes and checks the links in warnings. They derive from the root key and are not stored, so a restore forgets none. */
@Injectable()
export class PauseLinkService {
  constructor(
    private readonly config: NodeConfig,
    private readonly keystore: Keystore,
  ) {}

  /**
   * The token is in the fragment, which browsers do not send, so it reaches no proxy and no log.
   *
   * @param recipient - Any text that is the same for each mail to one address.
   */
  urlOf(claimId: string, recipient: string, language: string): string {
    const link = encodeBase64url(
      this.keystore.lookupHmac(utf8(`pause-id/${claimId}/${recipient}`)).subarray(0, ID_BYTES),
    );
    // The language comes last, because mail apps leave a final `-` or `_` out of a link.
    const token = [claimId, link, this.#macOf(claimId, link), languageOf(language)].join('.');
    return `${this.config.file.publicUrl.replace(/\/+$/, '')}/?${PAUSE_QUERY}#/pause/${token}`;
  }

  /**
   * @param given - The token, or the link's fragment as it reached the pause page.
   * @throws ProblemError PAUSE_LINK_INVALID
   */
  verify(given: string): PauseLink {
    const link = this.find(given);
    if (link === null) throw claimProblem('PAUSE_LINK_INVALID', 'the link is incomplete, or is not from this guardian');
    return link;
  }

  /** As {@link verify}, but returns null for an invalid link. */
  find(given: string): PauseLink | null {
    const token = repairLink(given).replace(/^#(?:\/pause\/)?([^?]*).*/, '$1');
    const [claimId = '', link = '', mac = '', language = ''] = token.split('.');
    if (!/^[\w.-]+$/.test(token) || !equalBytes(utf8(mac), utf8(this.#macOf(claimId, link)))) return null;
    return { claimId: statementIdField.parse(claimId), link, language: languageOf(language) };
  }

  #macOf(claimId: string, link: string): string {
    return encodeBase64url(this.keystore.lookupHmac(utf8(`pause-link/${claimId}/${link}`)).subarray(0, MAC_BYTES));
  }
}

const languageOf = (language: string): PauseLink['language'] => (language === 'es' ? 'es' : 'en');
