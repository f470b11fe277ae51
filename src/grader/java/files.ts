import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ContentFileError } from '../../content/body.ts';
import { projectRoot } from '../../infra/content-loader.ts';
import { readTextFile } from '../../lib/text-file.ts';

/** The contents of `content/exercises/<id>/java/`, which holds Reference.java and one other file, the starter. */
export interface JavaExerciseFiles {
  /** The starter's file name, such as Raft.java. */
  readonly name: string;
  readonly starter: string;
  readonly reference: string;
}

const REFERENCE_FILE = 'Reference.java';

/** @throws ContentFileError if the exercise has no Java starter. */
export function loadJavaExerciseFiles(id: string): JavaExerciseFiles {
  const directory = join(projectRoot, 'content/exercises', id, 'java');
  const name = (existsSync(directory) ? readdirSync(directory) : []).find(
    (file) => file.endsWith('.java') && file !== REFERENCE_FILE,
  );
  if (name === undefined)
    throw new ContentFileError(`content/exercises/${id}/java`, 1, 'the Java starter is missing');
  const read = (file: string) => readTextFile(join(directory, file));
  return { name, starter: read(name), reference: read(REFERENCE_FILE) };
}
