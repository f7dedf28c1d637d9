import { Fragment, type ReactNode } from 'react';
import { gravestFirst, type NoticeKind } from './rank.js';

export interface Notice {
  readonly kind: NoticeKind;
  /** Tells notices of one kind apart, so that each keeps its state when a graver one arrives. */
  readonly id?: string;
  /** May render nothing. */
  readonly content: ReactNode;
}

/** A page's notices, gravest first. */
export function Ranked({ notices }: { readonly notices: readonly Notice[] }): React.JSX.Element[] {
  return gravestFirst(notices).map(({ kind, id = '', content }) => (
    <Fragment key={`${kind} ${id}`}>{content}</Fragment>
  ));
}
