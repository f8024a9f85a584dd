package com.deblox.dockermod.features.helpers;

import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Lab;

/**
 * Files that a careless copy changes, and a description that shows each such change. Java
 * can neither create nor name all of them.
 */
public final class OddFiles {

	private static final String MAKE = """
			import os, struct, sys
			os.chdir(sys.argv[1])
			os.makedirs('odd/empty')
			def write(name, text=b'text'):
			    with open(name, 'wb') as file:
			        file.write(text)
			for name in [b'new\\nline', b'no-utf8-\\xff\\xfe', b'-dash', b'back\\\\slash', b' blank ', b'*', b'tab\\t',
			             'gr\\u00fc\\u00dfe'.encode(), b'x' * 255, b'.wh.hidden', b'first', b'setuid', b'secret', b'marked']:
			    write(b'odd/' + name, name)
			write('odd/nothing', b'')
			write('odd/random', os.urandom(3000000))
			deep = 'odd/' + '/'.join(['d' * 60] * 8)
			os.makedirs(deep)
			os.link('odd/first', deep + '/second')
			with open('odd/sparse', 'wb') as file:
			    file.seek(50000000)
			    file.write(b'middle')
			    file.truncate(100000000)
			os.symlink('first', 'odd/relative')
			os.symlink('/etc/passwd', 'odd/absolute')
			os.symlink(b'no\\nwhere\\xff', b'odd/dangling')
			os.mkfifo('odd/pipe')
			for name, owner, mode in [('odd/setuid', 1234, 0o6755), ('odd/secret', 3000000, 0), ('odd/empty', 70, 0o1777),
			                          ('.', 999, 0o750)]:
			    os.chown(name, owner, owner + 1)
			    os.chmod(name, mode)
			os.lchown('odd/relative', 55, 56)
			for name in ['odd/marked', 'odd/empty', '.']:
			    os.setxattr(name, 'user.note', b'a\\0\\xffb')
			os.setxattr('odd/random', 'security.capability', struct.pack('<5I', 0x2000001, 1 << 10, 0, 0, 0))
			entries = [(1, 6, -1), (2, 4, 1234), (4, 4, -1), (16, 4, -1), (32, 0, -1)]
			os.setxattr('odd/marked', 'system.posix_acl_access',
			            struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *entry) for entry in entries))
			for name in ['odd/first', 'odd/relative', 'odd/empty', 'odd', '.']:
			    os.utime(name, ns=(0, 1234567890123456789), follow_symlinks=False)
			""";

	private static final String RANDOM = """
			import os, random, sys, time
			os.chdir(sys.argv[1])
			random.seed(int(sys.argv[2]))
			stems = [b'bank', b'.dockermod-1', b'manifest.json', b'checksums', b'-rf', b' ', b'*', b'[a]', b'\\n', b'a\\nb', b'a\\\\nb', b'x' * 200]
			ends = [b'', b'.tar', b'.tgz', b'.gz', b'.zst', b'.xz', b'.bz2', b'.age', b'.gpg', b'.part', b'\\n']
			folders, files, names = [b'.'], [], []
			while len(names) < 80:
			    odd = bytes(random.choice(range(1, 256)) for _ in range(random.randint(1, 9))).replace(b'/', b'_')
			    name = random.choice(folders) + b'/' + random.choice([odd, random.choice(stems)]) + random.choice(ends)
			    if os.path.lexists(name) or len(name) > 3000:
			        continue
			    kind = random.choice(['folder', 'folder', 'symbolic', 'hard', 'pipe', 'sparse', 0, 0, 1, 512, 580, 1024, 70000])
			    if kind == 'folder':
			        os.mkdir(name)
			        folders.append(name)
			    elif kind == 'symbolic':
			        os.symlink(random.choice([odd, b'/etc', b'..', name]), name)
			    elif kind == 'hard' and files:
			        os.link(random.choice(files), name)
			    elif kind in ['pipe', 'hard']:
			        os.mkfifo(name)
			    else:
			        with open(name, 'wb') as file:
			            if kind == 'sparse':
			                size = random.choice([3 << 20, (2 << 30) + 1, 9 << 30])
			                file.seek(random.randrange(size))
			                file.write(random.randbytes(random.choice([0, 5000])))
			                file.truncate(size)
			            else:
			                file.write(random.randbytes(kind))
			        files.append(name)
			    names.append(name)
			isRoot = os.geteuid() == 0
			for name in names:
			    if isRoot:
			        os.lchown(name, random.choice([0, 999, 3000000]), random.choice([0, 70, 3000000]))
			    if not os.path.islink(name):
			        os.chmod(name, random.randrange(0o10000) if isRoot else random.randrange(0o1000) | 0o700)
			    age = random.choice([0, 60, 7200, 10 ** 9, -10 ** 8]) * 10 ** 9 + random.randrange(10 ** 9)
			    os.utime(name, ns=(0, time.time_ns() - age), follow_symlinks=False)
			""";

	private static final String DESCRIBE = """
			import hashlib, os, stat, sys
			os.chdir(sys.argv[1])
			inodes = {}
			def digest(file, size):
			    sum, at = hashlib.sha1(), 0
			    while at < size:
			        try:
			            at = os.lseek(file.fileno(), at, os.SEEK_DATA) // 512 * 512
			        except OSError:
			            break
			        block = os.pread(file.fileno(), 512, at)
			        sum.update(b'%d ' % at + block if block.strip(b'\\0') else b'')
			        at += 512
			    return sum.hexdigest()[:12]
			def describe(name):
			    s = os.lstat(name)
			    facts = [stat.filemode(s.st_mode), s.st_uid, s.st_gid, s.st_mtime_ns]
			    facts += [(key, os.getxattr(name, key, follow_symlinks=False))
			              for key in sorted(os.listxattr(name, follow_symlinks=False))]
			    if stat.S_ISLNK(s.st_mode):
			        facts += [os.readlink(name)]
			    if stat.S_ISREG(s.st_mode):
			        with open(name, 'rb') as file:
			            facts += [s.st_size, digest(file, s.st_size)]
			        facts += ['sparse'] if s.st_blocks * 512 + 1000000 < s.st_size else []
			        facts += [inodes.setdefault(s.st_ino, name)] if s.st_nlink > 1 else []
			    print(repr(name)[2:-1], *facts)
			    if stat.S_ISDIR(s.st_mode):
			        for child in sorted(os.listdir(name)):
			            describe(name + b'/' + child)
			describe(b'.')
			""";

	private OddFiles() {
	}

	/** Fills the folder "odd" below a folder, and gives the folder itself an owner. */
	public static void make(Path folder) {
		python(MAKE, folder);
	}

	/** Fills a folder with a random tree. Only root gives its files other owners. */
	public static void makeRandom(Path folder, long seed) {
		Lab.execute(List.of("/usr/bin/python3", "-c", RANDOM, folder.toString(), String.valueOf(seed)));
	}

	/** Returns a line for the folder, and for everything in it. */
	public static List<String> describe(Path folder) {
		return python(DESCRIBE, folder).lines().toList();
	}

	private static String python(String program, Path folder) {
		return Lab.execute(List.of("/usr/bin/python3", "-c", program, folder.toString()));
	}

}
