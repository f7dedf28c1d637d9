// Prisma's schema engine, compiled to WebAssembly. A development tool: nodes apply the SQL that it wrote and never load it.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { PrismaLibSql } from '@prisma/adapter-libsql';
import { bindMigrationAwareSqlAdapterFactory } from '@prisma/driver-adapter-utils';
import * as glue from '@prisma/schema-engine-wasm/schema_engine_bg';

/** Stands in for a PostgreSQL server. To compare two schemas, the engine needs only the server's version. */
const offlineConnection = {
  provider: 'postgres',
  adapterName: 'offline',
  getConnectionInfo: () => ({ schemaName: 'public', supportsRelationJoins: true }),
  queryRaw: async () => ({
    columnNames: ['exists', 'version', 'numeric_version'],
    columnTypes: [5, 7, 0],
    rows: [[true, 'PostgreSQL 16.0', 160000]],
  }),
  executeRaw: async () => 0,
  executeScript: async () => undefined,
  dispose: async () => undefined,
  startTransaction: () => Promise.reject(new Error('there is no database')),
};
const ADAPTERS = {
  sqlite: new PrismaLibSql({ url: ':memory:' }),
  postgresql: {
    provider: 'postgres',
    adapterName: 'offline',
    connect: async () => offlineConnection,
    connectToShadowDb: async () => offlineConnection,
  },
};

// The package's entry point would instantiate the .wasm file with imports that cannot be changed.
const wasm = await readFile(
  new URL('schema_engine_bg.wasm', import.meta.resolve('@prisma/schema-engine-wasm/schema_engine_bg')),
);
const imports = { ...glue };
// The engine leaves the timer of its advisory lock running, which would keep the process alive for ten seconds.
for (const [name, original] of Object.entries(imports))
  if (name.startsWith('__wbg_setTimeout_')) imports[name] = (...args) => original(...args).unref();
const { instance } = await globalThis.WebAssembly.instantiate(wasm, { './schema_engine_bg.js': imports });
glue.__wbg_set_wasm(instance.exports);
instance.exports.__wbindgen_start();

/**
 * Computes the SQL that takes an earlier model to prisma/model.prisma.
 * @param {'sqlite' | 'postgresql'} provider
 * @param {string | null} earlierModel Text of the earlier model, or null for an empty database.
 * @returns {Promise<string>} Empty if the models are equal.
 */
export async function diffSchema(provider, earlierModel) {
  const [schema, model] = await Promise.all(
    ['schema.prisma', 'model.prisma'].map(async (name) => {
      const path = fileURLToPath(new URL(`../../../prisma/${provider}/${name}`, import.meta.url));
      return { path, content: await readFile(path, 'utf8') };
    }),
  );
  const withModel = (content) => ({ tag: 'schemaDatamodel', files: [schema, { ...model, content }] });
  const engine = await glue.SchemaEngine.new(
    { datamodels: [schema, model].map(({ path, content }) => [path, content]) },
    () => undefined,
    bindMigrationAwareSqlAdapterFactory(ADAPTERS[provider]),
  );
  try {
    const { stdout } = await engine.diff({
      from: earlierModel === null ? { tag: 'empty' } : withModel(earlierModel),
      to: withModel(model.content),
      script: true,
      exitCode: null,
      filters: { externalTables: [], externalEnums: [] },
    });
    if (stdout === null || /^\s*(-- This is an empty migration.*)?\s*$/.test(stdout)) return '';
    // The schema already exists, and creating it takes a privilege that the node's database user may lack.
    return stdout.replace('-- CreateSchema\nCREATE SCHEMA IF NOT EXISTS "public";\n\n', '');
  } finally {
    engine.free();
  }
}
