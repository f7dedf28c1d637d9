import { lookup as resolve, type LookupAddress } from 'node:dns';
import { BlockList, isIP, type LookupFunction } from 'node:net';
import { UNSET_NODE } from '@wardkeep/operator';
import { isLoopback, type NodeConfig } from '../../platform/config/node-config.js';
import { isPublicAddress } from '../../platform/http/ip-address.js';

/** A host is, or resolves to, an address that this node must not connect to. */
export class AddressForbiddenError extends Error {
  override readonly name = 'AddressForbiddenError';
}

/**
 * Prevents server-side request forgery: an announced URL must not lead a public node into its own machine or network.
 * The check applies to the addresses that are actually connected to, which defeats DNS rebinding.
 */
export class AllowedAddresses {
  readonly #named: BlockList;

  constructor(private readonly file: Pick<NodeConfig['file'], 'publicUrl' | 'guardianNetworks'>) {
    this.#named = listOf(file.guardianNetworks);
  }

  /** In a trial federation on one machine, the nodes themselves have loopback addresses. The first run changes the URL. */
  get #isLocal(): boolean {
    const { publicUrl } = this.file;
    return publicUrl !== UNSET_NODE.url && isLoopback(new URL(publicUrl).hostname);
  }

  /** A DNS lookup that returns only allowed addresses. */
  readonly lookup: LookupFunction = (hostname, options, callback) => {
    resolve(hostname, { ...options, all: true }, (error, addresses) => {
      if (error !== null) {
        callback(error, []);
        return;
      }
      const allowed = addresses.filter((each) => this.#isAllowed(each));
      const [first] = allowed;
      if (first === undefined) callback(forbiddenAddress(addresses[0]?.address), []);
      else if (options.all === true) callback(null, allowed);
      else callback(null, first.address, first.family);
    });
  };

  /** @throws AddressForbiddenError for a forbidden IP literal. Literals bypass {@link lookup}. */
  requireLiteral(hostname: string): void {
    const address = hostname.replace(/^\[|\]$/g, '');
    const family = isIP(address);
    if (family !== 0 && !this.#isAllowed({ address, family })) throw forbiddenAddress(address);
  }

  #isAllowed({ address, family }: LookupAddress): boolean {
    const type = family === 6 ? 'ipv6' : 'ipv4';
    return this.#isLocal || this.#named.check(address, type) || isPublicAddress(address);
  }
}

function listOf(networks: readonly string[]): BlockList {
  const list = new BlockList();
  for (const network of networks) {
    const [address = '', prefix] = network.split('/');
    list.addSubnet(address, Number(prefix), isIP(address) === 6 ? 'ipv6' : 'ipv4');
  }
  return list;
}

const forbiddenAddress = (address = 'no address'): AddressForbiddenError =>
  new AddressForbiddenError(`${address}, which is not a public address: see guardianNetworks`);
