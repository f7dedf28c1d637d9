import { ActionLink } from '../../start/action-link.js';

/** Links to one page of the portal at other addresses. */
export function AddressLinks(props: {
  readonly addresses: readonly { readonly name: string; readonly url: string }[];
  readonly path: string;
}): React.JSX.Element {
  const names = new Map(props.addresses.map(({ name, url }) => [url, name]));
  return (
    <ul className="portal-doors" style={{ overflowWrap: 'anywhere' }}>
      {[...names].map(([url, name]) => (
        <ActionLink key={url} to={`${url}/#${props.path}`} icon="key" title={name} text={new URL(url).host} />
      ))}
    </ul>
  );
}
