/** The texts of each language. The portal loads the same files, except `wallet`, which has what only a wallet says. */
import alertsEn from './messages/alerts.en.json' with { type: 'json' };
import alertsEs from './messages/alerts.es.json' with { type: 'json' };
import detailsEn from './messages/details.en.json' with { type: 'json' };
import detailsEs from './messages/details.es.json' with { type: 'json' };
import errorsEn from './messages/errors.en.json' with { type: 'json' };
import errorsEs from './messages/errors.es.json' with { type: 'json' };
import heirsEn from './messages/heirs.en.json' with { type: 'json' };
import heirsEs from './messages/heirs.es.json' with { type: 'json' };
import walletEn from './messages/wallet.en.json' with { type: 'json' };
import walletEs from './messages/wallet.es.json' with { type: 'json' };

type Tree = { readonly [key: string]: string | Tree };

const entriesOf = (tree: Tree, prefix = ''): [string, string][] =>
  Object.entries(tree).flatMap(([key, value]): [string, string][] =>
    typeof value === 'string' ? [[prefix + key, value]] : entriesOf(value, `${prefix}${key}.`),
  );

const textsOf = (...files: readonly Tree[]): ReadonlyMap<string, string> =>
  new Map(files.flatMap((file) => entriesOf(file)));

/** By language, then by a key such as `errors.HELD.title`. */
export const CATALOGUE = {
  en: textsOf(alertsEn, detailsEn, errorsEn, heirsEn, walletEn),
  es: textsOf(alertsEs, detailsEs, errorsEs, heirsEs, walletEs),
} as const;
