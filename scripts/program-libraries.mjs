// Downloads the etcd libraries that the programs of resources/programs/ use, into .cache/programs/. The tests run the
// programs of each language that is ready there. Exits with 1 if a language could not be set up.
//
//   node scripts/program-libraries.mjs [go] [python] [python-etcd3] [java]
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

const root = join(import.meta.dirname, '..');
const COMMAND_LIMIT_MS = 240_000;

const POM = `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>programs</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>0.8.5</version></dependency>
  </dependencies>
</project>`;

const SETUPS = {
  async go(run, folder) {
    await copyFile(join(root, 'resources/programs/lock/main.go'), join(folder, 'main.go'));
    await run('go mod init example');
    await run('go mod edit -require=go.etcd.io/etcd/client/v3@v3.6.16');
    // Compiles the library, too, so that no test waits for it.
    await run('go build -mod=mod -buildvcs=false');
  },
  python: (run) => run('python3 -m pip install --target . aetcd==1.0.0 etcd-sdk-python==0.0.7'),
  // For the tests of the Clients view. Its generated code needs protobuf 3, which the others cannot use.
  'python-etcd3': (run) => run('python3 -m pip install --target . etcd3==0.12.0 protobuf==3.20.3'),
  async java(run, folder) {
    await writeFile(join(folder, 'pom.xml'), POM);
    await run('mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory=.');
  },
};

async function setUp(language) {
  const folder = join(root, '.cache', 'programs', language);
  const run = (line) => {
    const [command, ...args] = line.split(' ');
    return promisify(execFile)(command, args, { cwd: folder, timeout: COMMAND_LIMIT_MS });
  };
  try {
    if (!existsSync(join(folder, 'ready'))) {
      await rm(folder, { recursive: true, force: true });
      await mkdir(folder, { recursive: true });
      await SETUPS[language](run, folder);
      await writeFile(join(folder, 'ready'), '');
    }
    console.log(`${language}: ready`);
  } catch (error) {
    console.error(`${language}: its programs will not be tested. ${error.message}`);
    process.exitCode = 1;
  }
}

const named = process.argv.slice(2);
await Promise.all(
  Object.keys(SETUPS)
    .filter((each) => named.length === 0 || named.includes(each))
    .map(setUp),
);
