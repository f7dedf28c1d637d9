/** The first lines of a built worker. */
import { type ChunkGraph, chunkLoader, isOptional } from './chunk-loader.js';
import { untilLoaded } from './until-loaded.js';

declare const CHUNK_GRAPH: ChunkGraph;

let failures = 0;

async function runScript(url: string): Promise<void> {
  try {
    // A module worker has only `import`, which never asks again for a URL that has failed.
    await import(failures === 0 ? url : `${url}?attempt=${String(failures)}`);
  } catch (error) {
    failures += 1;
    throw error;
  }
}

const loader = chunkLoader(CHUNK_GRAPH, { base: self.location.href, runScript, repeat: untilLoaded });

function start(): void {
  loader.run(CHUNK_GRAPH.entry);
  // The guardian that serves the page may be offline by the time an operation needs them.
  for (const path of Object.keys(CHUNK_GRAPH.imports)) if (!isOptional(path)) void loader.load(path);
}

Object.assign(self, { wardkeepChunk: loader.register, wardkeepStart: start });
