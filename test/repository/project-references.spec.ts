// @tier ci
/*
 * The compiler builds unrelated projects in parallel, and remembers which files were missing. So a project that imports a
 * package without waiting for it can make a first build fail, in any project.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { expect, it } from '@jest/globals';
import ts from 'typescript';
import { ROOT } from '#scripts/processes.mjs';

function readProject(config: string) {
  const json = JSON.parse(readFileSync(config, 'utf8'));
  const { fileNames, projectReferences = [] } = ts.parseJsonConfigFileContent(json, ts.sys, dirname(config));
  return { fileNames, references: projectReferences.map((reference) => ts.resolveProjectReferencePath(reference)) };
}

function withReferences(...configs: string[]): string[] {
  const found = new Set(configs);
  for (const config of found) for (const reference of readProject(config).references) found.add(reference);
  return [...found];
}

const packageOf = (config: string) => /^(?:libs|apps)\/(\w+)\//.exec(relative(ROOT, config))?.[1];

function importedPackages(file: string): string[] {
  return ts.preProcessFile(readFileSync(file, 'utf8')).importedFiles.flatMap(({ fileName }) => {
    const target = fileName.startsWith('.') ? relative(ROOT, resolve(dirname(file), fileName)) : fileName;
    return (/^@wardkeep\/(\w+)/.exec(target) ?? /^(?:libs|apps)\/(\w+)\/dist\//.exec(target))?.[1] ?? [];
  });
}

const projects = withReferences(join(ROOT, 'tsconfig.json'), join(ROOT, 'test/tsconfig.demo.json'));
const compiled = projects.map(packageOf);

it.each(projects.map((config) => relative(ROOT, config)))('%s references every package that it imports', (name) => {
  const awaited = withReferences(join(ROOT, name)).map(packageOf);
  const imported = new Set(readProject(join(ROOT, name)).fileNames.flatMap(importedPackages));
  expect([...imported].filter((other) => compiled.includes(other) && !awaited.includes(other))).toEqual([]);
});
