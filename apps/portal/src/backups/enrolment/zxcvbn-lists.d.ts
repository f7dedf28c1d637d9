/** The language packages have types only for their entry points, which would bundle every list. */
declare module '@zxcvbn-ts/*.json.mjs' {
  const list: unknown;
  export default list;
}
