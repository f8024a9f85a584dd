# Starts a program that can read one folder, and no other file of this host. It cannot write files, start other programs,
# or open TCP connections. The kernel's Landlock enforces this, and needs no privileges. Java cannot run code between
# fork and exec, so Perl does.
#
# Arguments: the type of the processor, the memory limit in bytes, the folder, the program, and its arguments.
# The values of the variables DOCKERMOD_VALUE_* are hexadecimal, because Java garbles them in some locales.
use strict;
use warnings;

my ($processor, $memory, $folder) = (shift, shift, shift);
my $program = $ARGV[0];

my ($PRCTL, $PRLIMIT) = $processor eq 'amd64' ? (157, 302) : (167, 261);
my ($CREATE_RULESET, $ADD_RULE, $RESTRICT_SELF) = (444, 445, 446);
my ($EXECUTE, $WRITE, $READ, $LIST, $ALL_FILE_ACCESS, $TRUNCATE, $ALL_TCP_ACCESS) = (1, 2, 4, 8, 0x1fff, 0x4000, 3);
my ($AMBIENT, $CLEAR_ALL) = (47, 4);
my ($ASK_VERSION, $PATH_BENEATH, $NO_NEW_PRIVILEGES, $DATA, $STACK) = (1, 1, 38, 2, 3);

sub fail {
  print STDERR "$_[0]: $!\n";
  exit 126;
}

sub limit {
  my $limit = pack 'QQ', $_[1], $_[1];
  syscall($PRLIMIT, 0, $_[0], $limit, 0) == 0 or fail 'prlimit';
}

my $version = syscall $CREATE_RULESET, 0, 0, $ASK_VERSION;
my $denied = pack 'QQ', $ALL_FILE_ACCESS | ($version >= 3 ? $TRUNCATE : 0), $version >= 4 ? $ALL_TCP_ACCESS : 0;
my $ruleset = syscall $CREATE_RULESET, $denied, length $denied, 0;
$ruleset >= 0 or fail 'Landlock';

sub allow {
  my ($access, $path) = (shift, shift);
  open my $file, '<', $path or return;
  my $rule = pack 'Ql', $access, fileno $file;
  syscall($ADD_RULE, $ruleset, $PATH_BENEATH, $rule, 0) == 0 or fail "Landlock, $path";
}

allow $READ | $LIST, $folder;
allow $READ | $WRITE, '/dev/null';
allow $READ | $EXECUTE, $_ for $program, glob '/lib*/ld-*.so*';
allow $READ, $_ for glob '/{lib64,lib,lib/*-linux-*}/lib{c,dl,pthread,resolv}.so.*';

$ENV{$_} = pack 'H*', $ENV{$_} for grep {/^DOCKERMOD_VALUE_/} keys %ENV;
# if the memory of the service ends, the kernel kills this program and not the node
if (open my $score, '>', '/proc/self/oom_score_adj') {
  print $score 1000;
  close $score;
}
limit $DATA, $memory;
# the stacks of the threads count as data
limit $STACK, 2 << 20;
# the program must not inherit the node's capabilities
syscall($PRCTL, $AMBIENT, $CLEAR_ALL, 0, 0, 0) == 0 or fail 'prctl';
syscall($PRCTL, $NO_NEW_PRIVILEGES, 1, 0, 0, 0) == 0 or fail 'prctl';
syscall($RESTRICT_SELF, $ruleset, 0) == 0 or fail 'Landlock';
exec {$program} @ARGV or fail $program;
