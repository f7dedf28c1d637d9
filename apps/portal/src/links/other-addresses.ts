interface Addressed {
  readonly name: string;
  readonly urls: readonly string[];
}

/** Guardians' URLs on origins other than this page's. */
export const otherAddresses = (
  federations: readonly { readonly guardians: readonly Addressed[] }[],
): readonly { readonly name: string; readonly url: string }[] =>
  federations
    .flatMap(({ guardians }) => guardians)
    .flatMap(({ name, urls }) => urls.map((url) => ({ name, url })))
    .filter(({ url }) => new URL(url).origin !== window.location.origin);
