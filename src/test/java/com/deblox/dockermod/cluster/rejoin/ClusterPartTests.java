package com.deblox.dockermod.cluster.rejoin;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.deblox.dockermod.cluster.rejoin.MemberView.Peer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each letter is a member. In the answers, {@code a=abc} is an oldest member with its
 * list, {@code a!abc} a frozen one, and {@code b>a} one that follows {@code a}. The first
 * answer is that of the member that decides.
 */
class ClusterPartTests {

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			has just woken up              | e>a a=abc b>a c>a d>a       | abcde | a
			the oldest has just woken up   | a=abc b=bc c>b              | abc   | b
			takes the largest part         | f=f a=ab b>a c=cde d>c e>c  | f     | c
			is still listed                | c>a a=abc b>a               | c     | -
			the oldest has died            | c>a b>a d>a                 | c     | -
			another one has taken over     | c>a b=bcd d>b               | cd    | -
			a woken member has an old list | b=bc c>b a=ade d=d e=e      | bc    | -
			cannot reach one of them       | d=d a=abc b>a               | d     | -
			the larger part is frozen      | c=c a!ab b>a                | c     | -
			the half that gives way        | d>c c=cd a=ab b>a           | cd    | a
			the half that stays            | b>a a=ab c=cd d>c           | ab    | -
			its own half answers late      | a=ab c=cd d>c               | ab    | -
			its own part answers late      | c=cde a=ab b>a              | cde   | -
			""")
	void findLargerChoosesPart(String situation, String answers, String trusted, String expected) {
		List<MemberView> views = new ArrayList<>();
		for (String answer : answers.split(" ", -1)) {
			Peer self = peer(answer.charAt(0));
			boolean follows = answer.charAt(1) == '>';
			views.add(new MemberView("", self, (follows ? peer(answer.charAt(2)) : self).address(),
					answer.charAt(1) != '!', follows ? List.of() : peers(answer.substring(2))));
		}
		MemberView larger = ClusterPart.findLarger(views.getFirst(), peers(trusted), views);
		assertThat((larger != null) ? larger.self().name() : "-").as(situation).isEqualTo(expected);
	}

	private static List<Peer> peers(String letters) {
		return letters.chars().mapToObj(ClusterPartTests::peer).toList();
	}

	private static Peer peer(int letter) {
		return new Peer(new UUID(0, letter), Character.toString(letter), Character.toString(letter), 5701, 5700);
	}

}
